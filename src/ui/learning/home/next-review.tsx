import type { ReactNode } from "react"
import { daysUntil, type Recap } from "../../../teaching/lessons/recap.ts"
import { Button, ButtonRow } from "../../widgets/button.tsx"
import { useText } from "../../widgets/text.ts"

interface Props {
  readonly next: Recap | undefined
  readonly now: number
  readonly onLeave: () => void
}

/** Ends an answered review. */
export function NextReview({ next, now, onLeave }: Props): ReactNode {
  const t = useText()
  return (
    <>
      <p className="text-small text-muted">
        {next ? t("lesson>recap>next", { count: daysUntil(next, now) }) : t("lesson>recap>last")}
      </p>
      <ButtonRow>
        <Button className="-ml-2" onClick={onLeave}>
          {t("lesson>recap>close")}
        </Button>
      </ButtonRow>
    </>
  )
}
