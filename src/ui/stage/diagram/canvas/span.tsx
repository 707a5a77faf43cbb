import {
  ArrowDown,
  ArrowUp,
  Ban,
  Box,
  Cable,
  CalendarClock,
  Cloud,
  Container,
  Cpu,
  Database,
  DollarSign,
  FileKey,
  FileText,
  Globe,
  HardDrive,
  Laptop,
  Network,
  Package,
  Plus,
  PowerOff,
  RefreshCw,
  Server,
  Snowflake,
  Split,
  SquareTerminal,
  TriangleAlert,
  Unplug,
  Users,
  type LucideIcon,
} from "lucide-react"
import { use, type ReactNode } from "react"
import { unreachable } from "../../../../core/base/assert.ts"
import { act } from "../../../cluster/engine/connection.ts"
import { SeenAge } from "../../../tools/knowledge/seen-age.tsx"
import { useText } from "../../../widgets/text.ts"
import { StatusShape } from "../../../widgets/shape.tsx"
import { HeartbeatAge, HeartbeatRing, HeartbeatSilence } from "../cards/heartbeat.tsx"
import { ProbeResults } from "../cards/probe-span.tsx"
import { Countdown, Steps } from "../cards/progress-spans.tsx"
import type { BadgeSpan, IconName, Span, Tone } from "../layout/content.ts"
import { statusSize } from "../layout/typeset.ts"
import { OtherBranchContext } from "../scene.ts"
import { EtcdRevision } from "../cards/etcd-revision.tsx"
import { useCan } from "../../../cluster/engine/policy.ts"
import { Tally } from "../visits/tally.tsx"
import { Bar } from "./bar.tsx"
import { Slots } from "./slots.tsx"

const icons: Readonly<Record<IconName, LucideIcon>> = {
  pod: Box,
  placeholder: Box,
  container: Container,
  network: Network,
  disk: HardDrive,
  key: FileKey,
  warning: TriangleAlert,
  refused: Ban,
  variable: DollarSign,
  file: FileText,
  up: ArrowUp,
  down: ArrowDown,
  etcd: Database,
  server: Server,
  controller: RefreshCw,
  scheduler: CalendarClock,
  process: Cpu,
  laptop: Laptop,
  terminal: SquareTerminal,
  tunnel: Cable,
  registry: Package,
  "load-balancer": Split,
  users: Users,
  cloud: Cloud,
  internet: Globe,
  off: PowerOff,
  frozen: Snowflake,
  partitioned: Unplug,
}

const tones: Readonly<Record<Tone, string>> = {
  name: "font-semibold",
  problemName: "font-semibold text-problem",
  recededName: "font-medium text-muted",
  affected: "font-medium text-affected",
  link: "font-medium text-accent underline",
  label: "font-medium",
  plain: "",
  muted: "text-muted",
  reference: "text-muted",
  problem: "font-medium text-problem",
}

const untranslated: ReadonlySet<Tone> = new Set(["name", "problemName", "recededName", "label", "reference"])

const iconTones = { identity: "text-identity", muted: "text-muted", problem: "text-problem" } as const

const badgeTones: Readonly<Record<BadgeSpan["tone"], string>> = {
  new: "bg-identity font-semibold text-canvas forced-color-adjust-none",
  quiet: "bg-hover text-muted",
  flag: "border border-line bg-raised",
  fault: "bg-problem py-px font-semibold text-canvas forced-color-adjust-none",
}

const entryStyles = {
  absent: "border-dashed border-line",
  appended: "border-dashed border-accent",
  committed: "border-accent/40 bg-accent/15",
} as const

/** Draws a span at the size that `layout/typeset.ts` expects. */
export function SpanView({ span }: { readonly span: Span }): ReactNode {
  switch (span.type) {
    case "text":
      return (
        // The space keeps the words of a card apart when its text is copied or searched.
        <span
          className={`truncate ${tones[span.tone]}`}
          style={{ fontSize: span.size, minWidth: span.widthMin }}
          translate={untranslated.has(span.tone) ? "no" : undefined}
        >
          {span.showsRevision ? <EtcdRevision text={span.text} /> : span.text}
          {span.rest && <span className="font-normal text-muted">{span.rest}</span>}{" "}
        </span>
      )
    case "badge": {
      const Icon = span.icon && icons[span.icon]
      return (
        <span
          className={`flex shrink-0 items-center gap-1 rounded px-1 text-body ${badgeTones[span.tone]}`}
          translate={span.tone === "flag" ? "no" : undefined}
        >
          {Icon && <Icon size={statusSize} aria-hidden="true" />}
          {span.text}{" "}
        </span>
      )
    }
    case "icon": {
      const Icon = icons[span.icon]
      return (
        <Icon
          size={span.size}
          strokeWidth={span.tone === "identity" ? 1.6 : 2}
          strokeDasharray={span.icon === "placeholder" ? "2 3" : undefined}
          aria-hidden="true"
          className={`shrink-0 ${iconTones[span.tone]}`}
        />
      )
    }
    case "status":
      return <StatusShape status={span.look} size={statusSize} />
    case "bar":
      return <Bar span={span} />
    case "steps":
      return <Steps span={span} />
    case "countdown":
      return <Countdown span={span} />
    case "probe":
      return <ProbeResults span={span} />
    case "silence":
      return <HeartbeatSilence name={span.node} />
    case "slots":
      return <Slots span={span} />
    case "tally":
      return <Tally span={span} />
    case "ring":
      return <HeartbeatRing name={span.node} size={span.size} />
    case "heartbeat":
      return <HeartbeatAge name={span.node} width={span.width} size={span.size} />
    case "seen":
      return <SeenAge seen={span.seen} className="text-body" />
    case "add-node":
      return <AddNode zone={span.zone} />
    case "log-entry":
      return (
        <span
          className={`h-5 min-w-0 flex-1 truncate rounded-sm border text-center text-body ${entryStyles[span.state]}`}
        >
          {span.index}
        </span>
      )
    default:
      return unreachable(span)
  }
}

/** A shortcut for the pointer. The Machines dialog does the same by keyboard. */
function AddNode({ zone }: { readonly zone: string }): ReactNode {
  const t = useText()
  const canAdd = useCan("changeMachines")
  if (use(OtherBranchContext) || !canAdd) return null
  return (
    <span
      aria-hidden="true"
      data-no-export
      title={t("topology>addNode", { zone })}
      data-testid={`zone-add-${zone}`}
      className="pointer-events-auto -ml-[18px] shrink-0 cursor-pointer rounded bg-surface text-muted opacity-0 group-hover/card:opacity-100 hover:bg-hover"
      onClick={(event) => {
        event.stopPropagation()
        act({ type: "topology/add-node", zone })
      }}
    >
      <Plus size={14} />
    </span>
  )
}
