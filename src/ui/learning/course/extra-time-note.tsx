import { Timer } from "lucide-react"
import type { ReactNode } from "react"
import type { TimeFactor } from "../../../core/base/time-factor.ts"
import { isEmbedded } from "../../platform/is-embedded.ts"
import { Button } from "../../widgets/button.tsx"
import { useText } from "../../widgets/text.ts"
import { setExtraTime, useExtraTime } from "./extra-time.ts"

interface NoteProps {
  readonly className?: string
}

/** Tells a student with extra time so before they start. The next user of a shared computer can turn it off. */
export function ExtraTimeNote({ className = "" }: NoteProps): ReactNode {
  const t = useText()
  const factor = useExtraTime()
  if (factor === undefined) return null
  return (
    <div
      className={`flex flex-wrap items-center gap-x-2 rounded-card border border-accent px-2.5 py-1.5 ${className}`}
      data-testid="extra-time"
    >
      <p className="min-w-0 flex-1 basis-64">{t("extraTime>granted", { factor })}</p>
      {!isEmbedded && (
        <Button disappears onClick={() => setExtraTime(1)}>
          {t("extraTime>turnOff")}
        </Button>
      )}
    </div>
  )
}

/** The factor that an attempt was started with. */
export function TimeFactorLabel({
  factor,
  className = "",
}: NoteProps & { readonly factor: TimeFactor | undefined }): ReactNode {
  const t = useText()
  if (factor === undefined) return null
  return (
    <span
      className={`flex items-center gap-1 text-small font-normal whitespace-nowrap text-muted ${className}`}
      data-testid="time-factor"
    >
      <Timer size={13} aria-hidden="true" className="shrink-0" />
      {factor === "untimed" ? t("extraTime>untimed") : t("extraTime>factor", { factor })}
    </span>
  )
}

interface ChoiceProps {
  readonly isUntimed: boolean
  readonly onChange: (isUntimed: boolean) => void
}

/** Lets a learner take a practice exam without its time limit. */
export function UntimedChoice({ isUntimed, onChange }: ChoiceProps): ReactNode {
  const t = useText()
  return (
    <label className="flex items-center gap-2 justify-self-start text-small">
      <input
        type="checkbox"
        checked={isUntimed}
        onChange={({ currentTarget }) => onChange(currentTarget.checked)}
        className="size-3.5 shrink-0 accent-accent"
      />
      {t("extraTime>chooseUntimed")}
    </label>
  )
}
