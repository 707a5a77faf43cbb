import { ChevronUp } from "lucide-react"
import { formatLine } from "../../../messages/format.ts"
import type { Chain, Sentence } from "../../../teaching/why/contract.ts"
import { ToneMark } from "../../widgets/tone-mark.tsx"
import { useWorld } from "../../cluster/engine/world.ts"
import { isLive } from "../../platform/is-live.ts"
import { useText } from "../../widgets/text.ts"
import { clockText } from "../../platform/time.ts"
import { goToCause, selectSubject } from "./navigate.ts"

/**
 * A causal chain from effect to cause, one sentence per row. Clicking a row selects its subject and moves the
 * simulation to its time.
 */
export function ChainView({ chain: { sentences } }: { readonly chain: Chain }) {
  const t = useText()
  return (
    <ol aria-label={t("why>chain")} className="grid grid-cols-[minmax(0,1fr)]" data-testid="chain">
      {sentences.map((sentence, i) => (
        <li key={`${sentence.event} ${sentence.say}`} data-say={sentence.say}>
          {i > 0 && <ChevronUp size={12} aria-hidden="true" className="my-0.5 ml-[23px] text-muted" />}
          <SentenceView sentence={sentence} />
        </li>
      ))}
    </ol>
  )
}

function SentenceView({ sentence }: { readonly sentence: Sentence }) {
  const t = useText()
  const { who, what } = formatLine(sentence)
  const epoch = useWorld(({ booted }) => booted?.epochMicros ?? 0)
  const time = clockText(epoch, sentence.at)
  return (
    <div className="rounded-card border border-line bg-canvas">
      <button
        type="button"
        title={isLive ? undefined : t("why>toMoment", { time: clockText(epoch, sentence.at, 6) })}
        className="flex w-full gap-2 rounded-card px-2.5 py-1.5 text-left hover:bg-hover"
        onClick={() => goToCause(sentence.at, sentence.subject)}
        data-testid="sentence"
      >
        <span className="shrink-0 font-mono text-tiny leading-[18px] text-muted">{time}</span>
        <ToneMark tone={sentence.tone} />
        <span className="min-w-0 wrap-anywhere">
          {who !== "" && (
            <strong className="font-semibold">{sentence.tone === "learner" ? `${who} ` : `${who}: `}</strong>
          )}
          {what}
        </span>
      </button>
      {sentence.read.length > 0 && <Evidence sentence={sentence} />}
    </div>
  )
}

/** The objects that the deciding component read, each with the revision that it saw. Collapsed by default. */
function Evidence({ sentence: { read } }: { readonly sentence: Sentence }) {
  const t = useText()
  const kinds = useWorld(({ booted }) => booted?.kinds)
  return (
    <details className="border-t border-line px-2.5 py-1 text-small">
      <summary className="cursor-pointer rounded text-muted hover:text-text">
        {t("why>read", { count: read.length })}
      </summary>
      <ul className="grid gap-0.5 pt-1 pb-0.5">
        {read.map(({ kind, namespace, name, revision, customResource }) => {
          const plural = customResource ?? kinds?.find((each) => each.kind === kind)?.plural
          return (
            <li key={`${kind}/${namespace ?? ""}/${name}`} className="flex justify-between gap-2">
              <button
                type="button"
                className="min-w-0 wrap-anywhere rounded text-left text-accent hover:underline"
                onClick={() => selectSubject(`${plural ?? kind}/${namespace ? `${namespace}/` : ""}${name}`)}
              >{`${kind} ${name}`}</button>
              <span className="shrink-0 font-mono text-tiny leading-4 text-muted">
                {revision === "" ? t("why>noRevision") : t("why>revision", { revision })}
              </span>
            </li>
          )
        })}
      </ul>
    </details>
  )
}
