import type { ClusterView } from "../../protocol/embed.ts"
import { latestProfile } from "../../protocol/time.ts"
import { diagramViews } from "../../lessons/contract.ts"
import { themes, tabs, type Tab, type Theme } from "../state/settings.ts"

/** What the page around an embed wants to be shown: it says so in the fragment of the frame's address, which no server ever sees. */
export interface Wanted {
  readonly seed: number
  readonly theme: Theme
  readonly language: string
  /** A manifest that is applied when the cluster has begun. */
  readonly manifest: string | undefined
  /** A link to a moment, as the page's own "Share" gives it. */
  readonly link: string | undefined
  /** The text of a recording file. */
  readonly recording?: string | undefined
  /** Whether to show only the diagram, and play the link or recording in a loop. */
  readonly loop?: true | undefined
  /** The cluster profile of a new cluster, if not the latest. */
  readonly profile?: number | undefined
  /** Whether the element holds the state of a frame that it unloaded. */
  readonly restore?: true | undefined
  /** A lesson, by its name. */
  readonly lesson: string | undefined
  /** A scenario: the name of one that comes with the page, or its text. */
  readonly scenario: string | undefined
  /** The URL of the lesson or scenario, whose files the element fetches for the frame. */
  readonly source?: string | undefined
  /** The ID of the diagram view to open with. */
  readonly view?: ClusterView | undefined
  /** What is offered below the picture; the first one is open. */
  readonly panes: readonly Tab[]
  /** The origin of the page around it: the only one that is told anything, and listened to. Without one the frame keeps to itself. */
  readonly host: string | undefined
}

const panesUsual: readonly Tab[] = ["events", "terminal", "editor", "details", "traffic"]
const seedMax = 2 ** 31 - 1

/** Reads the fragment of a frame's address. What it can't make out counts as not said: an embed always shows something. */
export function readAddress(fragment: string): Wanted {
  const said = new URLSearchParams(fragment.replace(/^#/, ""))
  const text = (name: string): string | undefined => said.get(name) || undefined
  const seed = Number(text("seed") ?? 1)
  const profile = Number(text("profile"))
  const panes = (text("panes") ?? "").split(/[\s,]+/)
  const [lesson, scenario] = [text("lesson"), text("scenario")]
  const known = tabs.filter((tab) => panes.includes(tab)).toSorted((a, b) => panes.indexOf(a) - panes.indexOf(b))
  return {
    seed: Number.isInteger(seed) && seed >= 0 && seed <= seedMax ? seed : 1,
    theme: themes.find((theme) => theme === said.get("theme")) ?? "system",
    language: text("lang") ?? "en",
    manifest: text("manifest"),
    link: text("link"),
    recording: text("recording"),
    loop: (said.has("loop") && (text("link") ?? text("recording")) !== undefined) || undefined,
    profile: Number.isInteger(profile) && profile >= 1 && profile <= latestProfile ? profile : undefined,
    restore: said.has("restore") || undefined,
    lesson,
    scenario,
    view: diagramViews.find((view) => view === said.get("view")),
    source: text("source"),
    panes:
      known.length > 0 || panes.includes("none")
        ? known
        : lesson === undefined && scenario === undefined
          ? panesUsual
          : ["lesson", ...panesUsual],
    host: text("host"),
  }
}
