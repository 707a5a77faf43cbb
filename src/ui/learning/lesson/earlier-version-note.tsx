import type { ReactNode } from "react"
import type { Lesson } from "../../../teaching/lessons/contract.ts"
import { useText } from "../../widgets/text.ts"
import { restartLesson } from "../../navigation/links.ts"
import { ConfirmButton } from "../../widgets/confirm-button.tsx"

/** Tells a learner who continues on an archived text that the lesson has a newer one. */
export function EarlierVersionNote({ lesson }: { readonly lesson: Lesson }): ReactNode {
  const t = useText()
  if (lesson.release === undefined) return null
  return (
    <p className="px-4 pb-2 text-small text-muted" data-testid="earlier-version">
      {t("lesson>earlier>note")}{" "}
      <ConfirmButton
        variant="secondary"
        question={t("lesson>confirmRestart")}
        onConfirm={() => restartLesson(lesson.id)}
      >
        {t("lesson>earlier>restart")}
      </ConfirmButton>
    </p>
  )
}
