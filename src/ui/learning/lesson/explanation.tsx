import { Check, MessageCircleQuestionMark, EqualApproximately } from "lucide-react"
import type { Step } from "../../../teaching/lessons/contract.ts"
import type { verdictIn, Verdict } from "../../../teaching/lessons/lesson-state.ts"
import { useText } from "../../widgets/text.ts"
import { Guess } from "./prediction.tsx"
import { Blocks, type Values } from "./words.tsx"

const icons = { right: Check, near: EqualApproximately, wrong: MessageCircleQuestionMark } as const satisfies Readonly<
  Record<Verdict, unknown>
>

/** Explains what happened in this run, next to the learner's prediction. */
export function Explanation({
  explain,
  outcome,
  values,
  mayDiffer,
}: {
  readonly explain: Extract<Step, { type: "explain" }>
  readonly outcome: ReturnType<typeof verdictIn>
  readonly values: Values
  /** Whether the text may not hold for this cluster. */
  readonly mayDiffer: boolean
}) {
  const t = useText()
  const Icon = outcome && icons[outcome.verdict]
  const feedback = outcome?.prediction.choices.find(({ id }) => id === outcome.guess)?.feedback ?? []
  return (
    <div className="grid grid-cols-1 gap-3">
      {mayDiffer && <p className="text-body text-muted">{t("lesson>explain>afterSkip")}</p>}
      {outcome && Icon && (
        <div
          className="rounded-card border border-line bg-canvas px-2.5 py-2"
          data-testid={`verdict-${explain.for}`}
          data-verdict={outcome.verdict}
        >
          <h3 className="flex items-center gap-1.5 font-semibold in-data-[verdict=right]:text-ready">
            <Icon size={14} strokeWidth={2.25} aria-hidden="true" />
            {t(`lesson>explain>${outcome.verdict}`)}
          </h3>
          {outcome.verdict !== "right" && (
            <dl className="mt-1.5 grid grid-cols-[auto_minmax(0,1fr)] gap-x-2.5 gap-y-0.5 text-body">
              <dt className="text-muted">{t("lesson>explain>yours")}</dt>
              <dd className="text-muted [&_strong]:font-normal">
                <Guess prediction={outcome.prediction} guess={outcome.guess} values={values} />
                <div className="mb-1 grid grid-cols-1 gap-1 text-text empty:hidden">
                  <Blocks blocks={feedback} values={values} />
                </div>
              </dd>
              <dt className="text-muted">{t("lesson>explain>truth")}</dt>
              <dd>
                <Guess prediction={outcome.prediction} guess={outcome.truth} values={values} />
              </dd>
            </dl>
          )}
        </div>
      )}
      {outcome?.verdict === "right" && <Blocks blocks={feedback} values={values} />}
      <Blocks blocks={explain.blocks} values={values} />
    </div>
  )
}
