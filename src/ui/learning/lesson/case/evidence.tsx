import type { ReactNode } from "react"
import type { Case } from "../../../../teaching/lessons/contract.ts"
import { Button } from "../../../widgets/button.tsx"
import { DrawingFigure } from "../../../widgets/run-chart/drawing-figure.tsx"
import { useText } from "../../../widgets/text.ts"
import { ReviewEvidence } from "./review-evidence.tsx"
import { Transcript } from "./transcript.tsx"
import type { Simulation } from "./use-simulation.ts"

interface Props {
  readonly asked: Case
  readonly simulation: Simulation
  readonly isAnswered: boolean
}

/** What a case shows of its cluster, as the simulator produces it. */
export function Evidence({ asked, simulation: { evidence, retry }, isAnswered }: Props): ReactNode {
  const t = useText()
  if (evidence === "running")
    return <output className="block py-6 text-center text-muted">{t("lesson>case>running")}</output>
  if (evidence === "failed")
    return (
      <p role="alert" className="flex items-center justify-center gap-2 py-6">
        {t("lesson>case>failed")}
        <Button variant="secondary" onClick={retry}>
          {t("lesson>case>retry")}
        </Button>
      </p>
    )
  const { chart, transcript } = evidence
  return (
    <div className="grid grid-cols-1 gap-3 text-body" data-testid="case-evidence">
      {asked.review ? (
        <ReviewEvidence evidence={evidence} review={asked.review} isAnswered={isAnswered} />
      ) : (
        <>
          {chart && <DrawingFigure name={t("lesson>case>evidence")} {...chart} />}
          <Transcript label={t("lesson>case>commands")} transcript={transcript} />
        </>
      )}
    </div>
  )
}
