import { Heart, HeartCrack } from "lucide-react"
import type { NodeView } from "../../../protocol/protocol.ts"
import { useText } from "../../text.ts"
import { ageText } from "../../time.ts"
import { ringFraction } from "../overview/rings.ts"
import { useScene } from "../surface/scene.ts"

/** A ring that each heartbeat refills, and that drains over the node's grace period. */
export function HeartbeatRing({ name, node }: { readonly name: string; readonly node: NodeView | undefined }) {
  const percent = useScene(({ now }) => (node ? Math.ceil(50 * ringFraction(node, now)) * 2 : 0))
  const isSilent = node !== undefined && percent === 0
  const Icon = isSilent ? HeartCrack : Heart
  const colour = isSilent ? "text-problem" : node?.status === "ready" ? "text-ready" : "text-not-ready"
  return (
    <svg
      viewBox="0 0 32 32"
      fill="none"
      strokeWidth="3"
      aria-hidden="true"
      className={`size-9 shrink-0 snug:size-8 tight:size-5 dense:size-4 ${colour}`}
    >
      <circle cx="16" cy="16" r="14" stroke="var(--track)" />
      <circle
        cx="16"
        cy="16"
        r="14"
        stroke="currentColor"
        pathLength="100"
        strokeDasharray={`${percent} 100`}
        transform="rotate(-90 16 16)"
        data-testid={`ring-${name}`}
      />
      <Icon x="9" y="9.5" size={14} fill={isSilent ? "none" : "currentColor"} />
    </svg>
  )
}

export function HeartbeatAge({ node: { name, lastHeartbeatAt, status } }: { readonly node: NodeView }) {
  const t = useText()
  const age = useScene(({ now }) => (lastHeartbeatAt === undefined ? undefined : ageText(now - lastHeartbeatAt)))
  // On a narrow card "heartbeat 5 s" says more than "5 s ago". The longer age of a silent node leaves no room for it.
  const canShorten = status === "ready" && age !== undefined
  return (
    <span className="truncate tight:@max-[200px]/node:sr-only" data-testid={`heartbeat-${name}`}>
      ·{" "}
      {canShorten && (
        <span aria-hidden="true" className="hidden tight:@min-[270px]/node:@max-[320px]/node:inline">
          {t("views>cluster>heartbeat")} {age}
        </span>
      )}
      <span className="@max-[230px]/node:sr-only tight:@max-[320px]/node:sr-only">
        {age !== undefined && t("views>cluster>heartbeat")}{" "}
      </span>
      <span className={canShorten ? "tight:@min-[270px]/node:@max-[320px]/node:sr-only" : ""}>
        {age === undefined ? t("age>never") : t("age>renewed", { age })}
      </span>
    </span>
  )
}
