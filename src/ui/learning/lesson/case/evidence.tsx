import { useEffect, useState, type ReactNode } from "react"
import type { Case } from "../../../../teaching/lessons/contract.ts"
import type { RunEvidence } from "../../../../worker/protocol/experiment.ts"
import { Button } from "../../../widgets/button.tsx"
import { DrawingFigure } from "../../../widgets/run-chart/drawing-figure.tsx"
import { useText } from "../../../widgets/text.ts"
import { evidenceOf } from "./simulate-case.ts"

/** The History and the commands of a case, as the simulator produces them. */
export function Evidence({ asked }: { readonly asked: Case }): ReactNode {
  const t = useText()
  const [evidence, setEvidence] = useState<RunEvidence | "running" | "failed">("running")
  useEffect(() => {
    if (evidence === "running") void evidenceOf(asked).then((found) => setEvidence(found ?? "failed"))
  }, [asked, evidence])
  if (evidence === "running")
    return <output className="block py-6 text-center text-muted">{t("lesson>case>running")}</output>
  if (evidence === "failed")
    return (
      <p role="alert" className="flex items-center justify-center gap-2 py-6">
        {t("lesson>case>failed")}
        <Button variant="secondary" onClick={() => setEvidence("running")}>
          {t("lesson>case>retry")}
        </Button>
      </p>
    )
  const { chart, transcript } = evidence
  return (
    <div className="grid grid-cols-1 gap-4 text-body" data-testid="case-evidence">
      {chart && <DrawingFigure name={t("lesson>case>evidence")} {...chart} />}
      {transcript.length > 0 && (
        <section
          aria-label={t("lesson>case>commands")}
          translate="no"
          dir="ltr"
          className="space-y-3 rounded-card border border-line bg-surface p-3 leading-snug [&_pre]:text-[13px] compact:[&_pre]:text-[12px]"
        >
          {transcript.map(({ line, output }, i) => (
            <div key={i}>
              <pre className="font-semibold whitespace-pre-wrap wrap-anywhere text-accent">$ {line}</pre>
              {/* Lines wrap, because the answer is often in the last column, which scrolling would hide. */}
              <pre className="whitespace-pre-wrap wrap-anywhere">
                {output.split(/(?<=\n)/).map((text, row) => (
                  <span key={row} className="block pl-[2ch] -indent-[2ch]">
                    {text}
                  </span>
                ))}
              </pre>
            </div>
          ))}
        </section>
      )}
    </div>
  )
}
