import { useEffect, useMemo, useState, type ReactNode } from "react"
import { micros, seconds, type Micros } from "../../../../core/base/time.ts"
import { changeText, type IncidentStory } from "../../../../worker/protocol/changes.ts"
import type { DiagnosisView } from "../../../../worker/protocol/scenario.ts"
import { readIncidentStory, seek, until } from "../../../cluster/engine/connection.ts"
import { useWorld } from "../../../cluster/engine/world.ts"
import { useCompact } from "../../../platform/use-compact.ts"
import { useDirectionSource } from "../../../stage/diagram/direction.ts"
import { clearHighlight, showHighlight } from "../../../stage/diagram/highlight.ts"
import { setHistoryRange, showDefaultView, showView } from "../../../view-state/diagram-view.ts"
import { showOnlyTabs } from "../../../view-state/settings.ts"
import { ChangeCard } from "../../../widgets/change-card.tsx"
import { useText } from "../../../widgets/text.ts"
import { TimeLink } from "../time-link.tsx"
import { stagingOf } from "./replay-direction.ts"

/** The replay begins this long before the cause, and ends this long after the alert. */
const margin = seconds(5)
/** About how long it plays. */
const playSeconds = 25

const effectKinds = ["pods", "nodes", "hosts", "endpoints", "deployments", "statefulsets"] as const

interface Props {
  readonly diagnosis: DiagnosisView
  readonly beganAt: Micros
  /** When the alert called the learner, or else when the run ended. */
  readonly openedAt: Micros
  /** It plays whenever this number changes, unless it is 0. */
  readonly playCount: number
}

/** Tells how the cause became the outage, and plays that in the diagram. */
export function Replay(props: Props): ReactNode {
  const t = useText()
  const [story, setStory] = useState<IncidentStory>()
  useEffect(() => void readIncidentStory().then(setStory), [])
  return (
    <section className="grid grid-cols-1 gap-1.5" aria-busy={!story} data-testid="incident-story">
      <h3 className="text-small font-semibold text-muted">{t("incident>story>title")}</h3>
      {story ? (
        <Story {...props} story={story} />
      ) : (
        <p className="text-small text-muted">{t("incident>story>loading")}</p>
      )}
      {story && props.playCount > 0 && <Stage {...props} story={story} />}
    </section>
  )
}

type StoryProps = Props & { readonly story: IncidentStory }

function Story({ diagnosis, beganAt, openedAt, story: { causes, effects, firstFailureAt } }: StoryProps): ReactNode {
  const t = useText()
  const alert = useWorld(({ diagram: { incidentRecord } }) => incidentRecord?.alerts[0])
  const [first] = causes
  const later = [
    ...effects.map(({ at, key, state, detail }) => ({
      at,
      text:
        t(`incident>story>${effectKinds.find((kind) => key.startsWith(kind)) ?? "pods"}`, {
          name: key.split("/").at(-1),
          state,
          context: state,
        }) + (detail && `: ${detail}`),
    })),
    ...(firstFailureAt === undefined ? [] : [{ at: firstFailureAt, text: t("incident>story>requestsFail") }]),
    alert
      ? { at: alert.firedAt, text: t("incident>milestone>alert", { name: alert.name }) }
      : { at: openedAt, text: t("incident>story>called") },
  ].toSorted((a, b) => a.at - b.at)
  // A commit stands for the objects that it changed.
  const shown = causes.filter(({ type }) => type === first?.type).slice(0, diagnosis.causes.length + 1)
  return (
    <ol className="grid grid-cols-1 gap-1.5 text-small">
      <Moment at={beganAt}>
        <strong className="font-semibold">{changeText(diagnosis) || t("incident>milestone>began")}</strong>
      </Moment>
      {shown.map((change, i) => (
        <li key={i}>
          {/* A new object's whole manifest would push its effects out of view. */}
          <ChangeCard change={change} isOpen={i === 0 && (change.type === "commit" || change.verb !== "created")} />
        </li>
      ))}
      {later.map(({ at, text }) => (
        <Moment key={text} at={at}>
          <span className="line-clamp-3">{text}</span>
        </Moment>
      ))}
    </ol>
  )
}

/** A line of the story. It has a mark once the replay has reached it. */
function Moment({ at, children }: { readonly at: Micros; readonly children: ReactNode }): ReactNode {
  const isReached = useWorld(({ now }) => now >= at)
  return (
    <li className={`flex items-start gap-2 border-l-2 pl-2 ${isReached ? "border-accent" : "border-line text-muted"}`}>
      <TimeLink at={at} />
      <span className="min-w-0 flex-1 wrap-anywhere">{children}</span>
    </li>
  )
}

/** Directs the diagram and the clock. */
function Stage({ diagnosis: { culprits }, beganAt, openedAt, playCount, story }: StoryProps): null {
  const t = useText()
  const { view, card, direction } = useMemo(
    () =>
      stagingOf(
        culprits,
        [...story.effects.map(({ key }) => key), ...story.workloads.map((key) => key.replace(/^\w+/, "pods"))],
        t("incident>story>atFault"),
      ),
    [culprits, story, t],
  )
  // A small screen has room for the users' requests or for the cluster, but not for both.
  const shownView = useCompact() ? "history" : view
  useDirectionSource("replay", direction)
  useEffect(() => {
    const [from, to] = [micros(Math.max(0, beganAt - margin)), openedAt + margin]
    // The diagram needs the room now.
    showOnlyTabs([])
    showView(shownView)
    showHighlight({ on: card === undefined ? [] : [card], action: undefined, dimmed: story.decoys })
    const atFault = card === undefined ? [] : [card.includes("/") ? card : `nodes/${card}`]
    const involved = [
      ...atFault,
      ...story.workloads,
      ...story.effects.map(({ key }) => key.replace(/^endpoints/, "services")),
    ]
    const replay = { beganAt: beganAt / seconds(1), atFault, involved }
    // After the History view has closed, which resets its range.
    const frame = requestAnimationFrame(() =>
      setHistoryRange({ type: "zoom", interval: { from: from / seconds(1), until: to / seconds(1) }, replay }),
    )
    seek(from)
    void until("false", micros(openedAt - from), Math.max(2, Math.round((to - from) / seconds(playSeconds))))
    return () => {
      cancelAnimationFrame(frame)
      clearHighlight()
      setHistoryRange({ type: "story" })
    }
  }, [playCount, shownView, card, story, beganAt, openedAt])
  // The next run must not open on the view that this one's cause chose.
  useEffect(() => () => showDefaultView(), [])
  return null
}
