import { Hand, Presentation } from "lucide-react"
import { useEffect, type ReactNode } from "react"
import { useStore } from "zustand"
import { pageQuery } from "../../navigation/destination.ts"
import { openSitePage } from "../../navigation/links.ts"
import { barButton } from "../../widgets/bar-button.tsx"
import { SiteLink } from "../../widgets/site-link.tsx"
import { ClassSlot, SideSlot } from "../../widgets/slot.tsx"
import { followClass, useBoard } from "./board-store.ts"
import { openedStudent } from "./opened-student.ts"
import { StudentPane } from "./student-pane.tsx"
import { t } from "./text.ts"
import { boardToken } from "./token.ts"

/** Follows the class on every page of the instructor's tab, so that a raised hand shows during a demonstration too. */
export function InstructorControls(): ReactNode {
  useEffect(() => followClass(boardToken ?? ""), [])
  const opened = useStore(openedStudent)
  const hands = useBoard(
    ({ students }) =>
      [...students.values()].filter(({ isOnline, report }) => isOnline && report.handRaisedAt !== undefined).length,
  )
  return (
    <>
      <ClassSlot.Content fallbackClassName="hidden">
        <SiteLink href={pageQuery({ name: "class" })} onOpen={() => openSitePage("class")} className={barButton}>
          <Presentation size={15} strokeWidth={1.75} aria-hidden="true" />
          <span className="max-[760px]:sr-only">{t("title")}</span>
        </SiteLink>
        <output>
          {hands > 0 && (
            <span
              className="flex items-center gap-1 rounded-full bg-accent px-2 text-on-accent"
              title={t("hands", { count: hands })}
            >
              <Hand size={13} aria-hidden="true" />
              <span aria-hidden="true">{hands}</span>
              <span className="sr-only">{t("hands", { count: hands })}</span>
            </span>
          )}
        </output>
      </ClassSlot.Content>
      {opened && (
        <SideSlot.Content fallbackClassName="fixed inset-x-0 bottom-0 z-30 h-2/5 border-t border-line">
          <StudentPane opened={opened} />
        </SideSlot.Content>
      )}
    </>
  )
}
