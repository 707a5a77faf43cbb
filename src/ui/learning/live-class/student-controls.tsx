import { CloudAlert, CloudCheck, CloudOff, Hand, Users } from "lucide-react"
import { useEffect, useState, type ReactNode } from "react"
import { useStore } from "zustand"
import type { Catalog } from "../../../teaching/lessons/contract.ts"
import type { Report } from "../../../worker/protocol/live-class.ts"
import { saveUnlessFailed } from "../../cluster/saving/save.ts"
import { classId } from "../../platform/class-site.ts"
import { tabStorage } from "../../platform/storage.ts"
import { barButton } from "../../widgets/bar-button.tsx"
import { ClassSlot } from "../../widgets/slot.tsx"
import { library, loadLibrary } from "../course/library.ts"
import { useIsActiveTab } from "./active-tab.ts"
import { ClassWindow } from "./class-window.tsx"
import { downloadCourse } from "./download-course.ts"
import { JoinWindow } from "./join-window.tsx"
import { membership, setHandRaised, useHasOtherName, useMembership, type Membership } from "./membership.ts"
import { setReport, Sharing, sharingState, type RestoreWork } from "./sharing.ts"
import { t } from "./text.ts"
import { useReport } from "./use-report.ts"

const declinedKey = `class/${classId}/declined`

/** A student's part in a live class: joining, the raised hand, and sending their work. */
export function StudentControls({ restore }: { readonly restore: RestoreWork }): ReactNode {
  const member = useMembership()
  const isSharing = !useHasOtherName(member) && member?.isSharing === true
  const catalog = useStore(library, (state) => state.catalog)
  const [open, setOpen] = useState<"join" | "class" | undefined>(() =>
    membership.getState() || tabStorage.getItem(declinedKey) !== null ? undefined : "join",
  )
  useEffect(() => void loadLibrary(), [])
  useEffect(() => void (catalog && downloadCourse(catalog)), [catalog])
  const isRemoved = useStore(sharingState, ({ refusal }) => refusal === "unknownCode")
  // Work that is done from now on would not arrive, so the header's icon is not enough.
  useEffect(
    () =>
      sharingState.subscribe(({ refusal }, before) => {
        if (refusal === "otherBrowser" && before.refusal !== refusal) setOpen("class")
      }),
    [],
  )
  const decline = (): void => {
    tabStorage.setItem(declinedKey, "yes")
    setOpen(undefined)
  }
  return (
    <>
      <ClassSlot.Content fallbackClassName="hidden">
        {member && isSharing && !isRemoved && <HandButton isRaised={member.handRaisedAt !== undefined} />}
        <StatusButton member={member} onClick={() => setOpen(member ? "class" : "join")} />
      </ClassSlot.Content>
      {open === "join" && <JoinWindow close={decline} onJoined={(isNew) => setOpen(isNew ? "class" : undefined)} />}
      {open === "class" && member && <ClassWindow member={member} close={() => setOpen(undefined)} />}
      {member && isSharing && catalog && <Sender member={member} catalog={catalog} restore={restore} />}
    </>
  )
}

interface SenderProps {
  readonly member: Membership
  readonly catalog: Catalog
  readonly restore: RestoreWork
}

function Sender({ member: { code, browser }, catalog, restore }: SenderProps): ReactNode {
  const movingTo = useStore(sharingState, (state) => state.movingTo)
  const isActive = useIsActiveTab()
  const report = JSON.stringify(useReport(catalog))
  useEffect(() => {
    const started = new Sharing({ code, browser }, restore, movingTo)
    return () => started.stop()
  }, [code, browser, restore, movingTo])
  useEffect(() => setReport(isActive ? (JSON.parse(report) as Report) : undefined), [report, isActive])
  return null
}

function HandButton({ isRaised }: { readonly isRaised: boolean }): ReactNode {
  return (
    <button
      type="button"
      className={`${barButton} ${isRaised ? "bg-accent text-on-accent hover:bg-accent!" : ""}`}
      onClick={() => {
        setHandRaised(!isRaised)
        void saveUnlessFailed()
      }}
      data-testid="raise-hand"
    >
      <Hand size={15} strokeWidth={1.75} aria-hidden="true" />
      <span className="max-[1200px]:sr-only">{t(isRaised ? "handRaised" : "hand")}</span>
    </button>
  )
}

const statusIcons = {
  shared: CloudCheck,
  offline: CloudOff,
  stopped: CloudOff,
  incomplete: CloudAlert,
  refused: CloudAlert,
} as const

function StatusButton({
  member,
  onClick,
}: {
  readonly member?: Membership | undefined
  readonly onClick: () => void
}): ReactNode {
  const hasOtherName = useHasOtherName(member)
  const status = useStore(sharingState, ({ status: own, refusal, lacksWork }) => {
    if (refusal !== undefined || hasOtherName) return "refused"
    if (!member?.isSharing) return "stopped"
    if (own === "offline") return own
    return lacksWork ? "incomplete" : "shared"
  })
  const Icon = member ? statusIcons[status] : Users
  const label = member ? t(`status>${status}`) : t("open")
  return (
    <>
      <button
        type="button"
        title={label}
        className={`${barButton} ${member && status === "refused" ? "text-failed" : "text-muted"}`}
        onClick={onClick}
        data-testid="class-button"
      >
        <Icon size={15} strokeWidth={1.75} aria-hidden="true" />
        <span className={member && status === "shared" ? "sr-only" : "max-[760px]:sr-only"}>{label}</span>
      </button>
      <output className="sr-only">{member && status !== "shared" && label}</output>
    </>
  )
}
