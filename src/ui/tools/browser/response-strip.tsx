import { useState, type ReactNode } from "react"
import { groupBy } from "../../../core/base/group.ts"
import { versionColour } from "../../widgets/version-colour.ts"
import type { Text } from "../../../messages/format.ts"
import { hasFailed, type Visit } from "../../../worker/protocol/browser.ts"
import { useText } from "../../widgets/text.ts"
import { resultText, serverOf, versionOf } from "./visit-text.ts"
import { useWorld } from "../../cluster/engine/world.ts"
import { useCan } from "../../cluster/engine/policy.ts"
import { useIsEvidenceHeld } from "../../view-state/evidence.ts"

const columns = 30
const lanesMax = 7
/** The visits that are still added after a step has ended, to show its result. */
const visitsAfterStep = 5

/** Returns the colour that a visit's version has in the diagram. One that is not drawn counts from the first visit. */
function useVersionColours(visits: readonly Visit[]): (visit: Visit) => string {
  const objects = useWorld(({ diagram }) => diagram.graph?.objects)
  const versions = [...new Set(visits.filter((visit) => !hasFailed(visit)).map(versionOf))]
  const indexOf = (version: string): number => {
    const servers = visits.filter((visit) => versionOf(visit) === version).map(({ origin }) => `pods/${origin?.pod}`)
    const drawn = objects?.find(({ key }) => servers.includes(key)) ?? objects?.find((each) => each.version === version)
    return drawn ? (drawn.versionIndex ?? 0) : versions.indexOf(version)
  }
  const colours = new Map(versions.map((version) => [version, versionColour(indexOf(version))]))
  return (visit) => colours.get(versionOf(visit)) ?? versionColour(0)
}

const siteOf = (visit: Visit | undefined): string | undefined => visit?.url.split("/", 3).join("/")

const laneOf = (visit: Visit): string =>
  `${serverOf(visit) ?? (typeof visit.result === "string" ? "" : visit.result)} ${versionOf(visit)}`

/** The latest visits to the current site that fit into the columns and lanes. */
function fitting(visits: readonly Visit[]): readonly Visit[] {
  const site = siteOf(visits.at(-1))
  let shown = visits.filter((visit) => siteOf(visit) === site).slice(-columns)
  while (new Set(shown.map(laneOf)).size > lanesMax) shown = shown.slice(1)
  return shown
}

/** The visits of a finished step, if they show a failure or a release that newer visits would push out. */
function useHeldVisits(recent: readonly Visit[]): readonly Visit[] | undefined {
  const isHeld = useIsEvidenceHeld()
  const [hold, setHold] = useState<{ readonly from: number; readonly visits?: readonly Visit[] }>()
  const latest = recent.at(-1)?.number ?? 0
  const isEventful = recent.some(hasFailed) || new Set(recent.map(versionOf)).size > 1
  if (isHeld !== (hold !== undefined)) setHold(isHeld ? { from: latest } : undefined)
  else if (hold && !hold.visits && isEventful && latest >= hold.from + visitsAfterStep)
    setHold({ ...hold, visits: recent })
  const last = hold?.visits?.at(-1)
  // A rewind, or another site, has visits of its own.
  return last && last.number <= latest && siteOf(last) === siteOf(recent.at(-1)) ? hold?.visits : undefined
}

const foldedLaneOf = (visit: Visit): string => (visit.origin ? `Pods ${versionOf(visit)}` : laneOf(visit))

interface Props {
  readonly visits: readonly Visit[]
  /** With more Pods than this, those of one version share a lane. */
  readonly rowsMax?: number | undefined
}

/** Recent responses from left to right, with a lane for each Pod and a colour for each version. */
export function ResponseStrip({ visits, rowsMax = lanesMax }: Props): ReactNode {
  const t = useText()
  const pods = useWorld((state) => state.pods)
  // Where only listed objects are known, a Pod that is absent may still exist.
  const knowsAll = useCan("readObjects")
  const isGone = ({ origin }: Visit): boolean =>
    knowsAll && origin?.machine !== "laptop" && origin?.pod?.includes("/") === true && !pods.has(`pods/${origin.pod}`)
  const recent = fitting(visits)
  const held = useHeldVisits(recent)
  const shown = held ?? recent
  const colourOf = useVersionColours(shown)
  const isFolded = groupBy(shown, laneOf).size > rowsMax
  const lanes = [...groupBy(shown, isFolded ? foldedLaneOf : laneOf)].toSorted(([a], [b]) => a.localeCompare(b))
  return (
    <div className="max-h-2/5 shrink-0 overflow-y-auto border-t border-line bg-surface px-3 py-1.5 text-small">
      <p className="mb-0.5 font-medium compact:hidden low-browser:sr-only">
        {t(held ? "browser>visitsOfStep" : "browser>visits")}
      </p>
      <ul aria-label={t("browser>responses")} data-testid="browser-responses">
        {lanes.map(([lane, own]) => {
          const first = own[0] as Visit
          const servers = new Set(own.map(serverOf)).size
          return (
            <li key={lane} className="flex h-4 items-center gap-1.5">
              {/* Pods of one workload differ at the end of their names, so the start is cut. */}
              <span dir="rtl" className="min-w-0 flex-1 truncate text-left text-muted">
                {servers > 1 ? (
                  <bdi className="text-text">{t("browser>servers", { count: servers })}</bdi>
                ) : first.origin ? (
                  <bdi translate="no" className={isGone(first) ? "line-through" : "text-text"}>
                    {serverOf(first)}
                  </bdi>
                ) : (
                  <bdi className={hasFailed(first) ? "text-failed" : "text-text"}>
                    {typeof first.result === "string" ? t("browser>noAnswer") : first.result}
                  </bdi>
                )}
              </span>
              <span className="max-w-14 shrink-0 truncate font-medium">{versionOf(first)}</span>
              <span className="sr-only">
                {t("browser>laneSummary", { count: own.length, failed: own.filter(hasFailed).length })}
              </span>
              <span
                aria-hidden="true"
                className="grid h-2.5 w-2/5 shrink-0 gap-px bg-hover"
                style={{ gridTemplateColumns: `repeat(${columns}, minmax(0, 1fr))` }}
              >
                {/* Every cell stays, because inserting an element makes the browser check the page's :has() rules. */}
                {Array.from({ length: columns }, (_, column) => {
                  const visit = shown[column - columns + shown.length]
                  return cellOf(column, visit && own.includes(visit) ? visit : undefined, colourOf, t)
                })}
              </span>
            </li>
          )
        })}
      </ul>
    </div>
  )
}

function cellOf(
  column: number,
  visit: Visit | undefined,
  colourOf: (visit: Visit) => string | undefined,
  t: Text,
): ReactNode {
  if (!visit) return <span key={column} />
  return (
    <span
      key={column}
      title={`${resultText(visit)}, ${t("browser>took", { millis: Math.round(visit.tookMicros / 1_000) })}`}
      className={hasFailed(visit) ? "rounded-full border-2 border-failed" : "rounded-[1px] forced-colors:bg-text!"}
      style={{ background: hasFailed(visit) ? undefined : colourOf(visit) }}
    />
  )
}
