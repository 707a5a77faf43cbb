import { CircleX } from "lucide-react"
import type { ReactNode } from "react"
import type { PathHop, RequestPath } from "../../../worker/protocol/request-path.ts"
import { useText } from "../../widgets/text.ts"

interface Props {
  readonly path: RequestPath
  readonly index: number
}

/** What happened at one hop: a sentence, the packet's addresses before and after, and the rules that decided. */
export function HopDetail({ path, index }: Props): ReactNode {
  const t = useText()
  const hop = path.hops[index]
  if (!hop) return null
  const { kind, place, about, rules, failed } = hop
  const attempts = path.connections[hop.connection]?.attempts ?? 1
  // Of the iptables rules that matched, the last one decided.
  const jumps = kind === "dnat" || kind === "masquerade" ? rules.length - 1 : 0
  return (
    <div className="flex flex-col gap-1.5 text-small">
      <p className="text-body">
        {failed && <CircleX size={14} aria-hidden="true" className="mr-1 inline align-[-2px] text-failed" />}
        <strong className="font-semibold">{t(`requestPath>hop>${kind}>title`, about)}</strong>{" "}
        <span className="text-muted">{t("requestPath>on", { host: place.host })}</span>
      </p>
      <p className="wrap-anywhere">
        {t(`requestPath>hop>${kind}>text`, { ...about, place: place.name || place.host })}
        {failed && attempts > 1 && ` ${t("requestPath>attempts", { count: attempts })}`}
      </p>
      {hop.outer ? <NestedPackets hop={hop} outer={hop.outer} /> : <Addresses before={hop.before} after={hop.after} />}
      <Rules rules={rules.slice(jumps)} className="rounded-card border border-line bg-canvas px-2 py-1" />
      {jumps > 0 && <p className="text-muted">{t("requestPath>reachedBy")}</p>}
      <Rules rules={rules.slice(0, jumps)} className="px-2 text-muted" />
    </div>
  )
}

/** The lines wrap between words, and not at a hyphen. */
function Rules({ rules, className }: { readonly rules: readonly string[]; readonly className: string }): ReactNode {
  if (rules.length === 0) return null
  return (
    <ul translate="no" className={`font-mono text-small ${className}`}>
      {rules.map((rule, i) => (
        <li key={i} className="pl-[2ch] -indent-[2ch]">
          {rule.split(/( )/).map((word, j) => (
            <span key={j} className={word === " " ? "" : "inline-block max-w-full indent-0 wrap-anywhere"}>
              {word}
            </span>
          ))}
        </li>
      ))}
    </ul>
  )
}

/** The outer packet, drawn around the inner one. */
function NestedPackets({
  hop,
  outer,
}: {
  readonly hop: PathHop
  readonly outer: NonNullable<PathHop["outer"]>
}): ReactNode {
  const t = useText()
  return (
    <div className="rounded-card border border-accent px-2 py-1" data-testid="outer-packet">
      <p className="font-medium">{t("requestPath>outer", { vni: outer.vni })}</p>
      <Addresses before={outer} after={outer} />
      <div className="my-1 rounded-card border border-line-strong bg-canvas px-2 py-1">
        <p className="font-medium">{t("requestPath>inner")}</p>
        <Addresses before={hop.before} after={hop.after} />
      </div>
    </div>
  )
}

type Rewrite = Pick<PathHop, "before" | "after">

function Addresses(rewrite: Rewrite): ReactNode {
  return (
    <dl className="grid grid-cols-[auto_1fr] gap-x-2">
      <Address {...rewrite} field="source" />
      <Address {...rewrite} field="destination" />
    </dl>
  )
}

function Address({ before, after, field }: Rewrite & { readonly field: "source" | "destination" }): ReactNode {
  const t = useText()
  return (
    <>
      <dt className="text-muted">{t(`requestPath>${field}`)}</dt>
      <dd translate="no" className="font-mono text-small leading-4">
        {before[field]}
        {after[field] !== before[field] && (
          <>
            {" "}
            <strong className="font-semibold whitespace-nowrap text-accent">
              <span aria-hidden="true">→</span>
              <span className="sr-only">{t("requestPath>becomes")}</span> {after[field]}
            </strong>
          </>
        )}
      </dd>
    </>
  )
}

/** The whole path as text. */
export function HopList({ path, index, onChoose }: Props & { readonly onChoose: (index: number) => void }): ReactNode {
  const t = useText()
  return (
    <ol aria-label={t("requestPath>hops")} className="absolute inset-0 overflow-y-auto p-2 text-small">
      {path.hops.map(({ kind, about, place, after, outer, failed }, i) => (
        <li key={i}>
          <button
            type="button"
            aria-current={i === index && "step"}
            className={`flex w-full flex-wrap items-center gap-x-2 rounded px-2 py-0.5 text-left hover:bg-hover ${i === index ? "bg-hover font-medium" : ""}`}
            onClick={() => onChoose(i)}
          >
            <span className="w-5 text-right text-muted tabular-nums">{i + 1}</span>
            {failed && <CircleX size={12} aria-hidden="true" className="text-failed" />}
            {t(`requestPath>hop>${kind}>title`, about)}
            <span className="text-muted">{t("requestPath>on", { host: place.host })}</span>
            <span translate="no" className="ml-auto font-mono text-small text-muted">
              {after.source} → {after.destination}
              {outer && <span className="block">{t("requestPath>inside", { ...outer })}</span>}
            </span>
          </button>
        </li>
      ))}
    </ol>
  )
}
