import { Heart, HeartCrack } from "lucide-react"
import type { ReactNode } from "react"
import type { NodeView } from "../../../../worker/protocol/protocol.ts"
import { useText } from "../../../widgets/text.ts"
import { ageText } from "../../../platform/time.ts"
import { textSizeMin } from "../layout/density.ts"
import { textWidth } from "../layout/text-width.ts"
import { useScene } from "../scene.ts"

/** What is left of the node's grace period, from 1 at a heartbeat to 0. */
function ringFraction(
  { lastHeartbeatAt, graceMicros }: Pick<NodeView, "lastHeartbeatAt" | "graceMicros">,
  now: number,
): number {
  if (lastHeartbeatAt === undefined || graceMicros <= 0) return 0
  return Math.min(1, Math.max(0, (lastHeartbeatAt + graceMicros - now) / graceMicros))
}

/** A ring that each heartbeat refills, and that drains over the node's grace period. */
export function HeartbeatRing({ name, size }: { readonly name: string; readonly size: number }): ReactNode {
  const status = useScene(({ nodes }) => nodes.get(name)?.status)
  const percent = useScene(({ nodes, now }) => {
    const node = nodes.get(name)
    return node ? Math.ceil(50 * ringFraction(node, now)) * 2 : 0
  })
  const isSilent = status !== undefined && percent === 0
  const Icon = isSilent ? HeartCrack : Heart
  const colour = isSilent ? "text-problem" : status === "ready" ? "text-ready" : "text-not-ready"
  return (
    <svg
      viewBox="0 0 32 32"
      width={size}
      height={size}
      fill="none"
      strokeWidth="3"
      aria-hidden="true"
      className={`shrink-0 ${colour}`}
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

interface AgeProps {
  readonly name: string
  readonly width: number
  readonly size: number
}

/** The age of the last heartbeat, in the longest form that fits. */
export function HeartbeatAge({ name, width, size }: AgeProps): ReactNode {
  const t = useText()
  const age = useScene(({ nodes, now }) => {
    const at = nodes.get(name)?.lastHeartbeatAt
    return at === undefined ? undefined : ageText(now - at)
  })
  const heartbeat = t("views>cluster>heartbeat")
  const ago = age === undefined ? t("age>never") : t("age>renewed", { age })
  const forms = age === undefined ? [ago] : [`${heartbeat} ${ago}`, `${heartbeat} ${age}`, ago, age]
  const shown = forms.find((form) => textWidth(`· ${form}`, size) <= width)
  return (
    <span
      className={shown ? "text-muted" : "sr-only"}
      style={{ fontSize: size }}
      title={forms[0]}
      data-testid={`heartbeat-${name}`}
    >
      · {shown ?? forms[0]}
    </span>
  )
}

/** How long a node has sent no heartbeat. Until its grace period ends, it counts towards that. */
export function HeartbeatSilence({ name }: { readonly name: string }): ReactNode {
  const t = useText()
  const words = useScene(({ nodes, now }) => {
    const { lastHeartbeatAt = now, graceMicros = 0 } = nodes.get(name) ?? {}
    const silence = Math.max(0, now - lastHeartbeatAt)
    if (silence > graceMicros) return ageText(silence).replace(/(?<= min) .*/, "")
    return t("marks>heartbeat>count", { seconds: Math.floor(silence / 1_000_000), grace: graceMicros / 1_000_000 })
  })
  return (
    <span className="font-medium text-problem" style={{ fontSize: textSizeMin }} data-testid={`silence-${name}`}>
      {words}
    </span>
  )
}
