// Each release, which is a workload in one version, has a colour. Namesakes in several namespaces share theirs.
import type { GraphObject, ObjectGraph } from "../../../../worker/protocol/diagram.ts"

const colourCount = 8
/** The colours that follow from a version. */
const preferredCount = 3

/** The slot of each release that has been drawn, so that it keeps its colour in every view and when others go. */
const assignedSlots = new Map<string, number>()
/** The releases of the last graph. One that returns later gets its colour back only if that is free. */
let lastDrawn: ReadonlySet<string> = new Set()
let lastNamespaces: ReadonlySet<string> = new Set()

/** `workload` is a key. */
export const releaseOf = (workload: string, version: string | undefined): string =>
  `${workload.slice(workload.lastIndexOf("/") + 1)} ${version ?? ""}`

/** Successive versions get successive colours, beginning with the first for 1.0. */
function preferredSlot(name: string, version = ""): number {
  const numbers = version.match(/\d{1,6}/g)?.map(Number)
  return (numbers ? numbers.reduce((sum, each) => sum + each, preferredCount - 1) : name.length) % preferredCount
}

/** The colours by release. A new one gets the colour that follows from its version, unless another has it. */
export function releaseColours({ objects }: ObjectGraph): ReadonlyMap<string, string> {
  const running = objects.filter(({ role, missing }) => !missing && (role === "workload" || role === "pod"))
  const releases = [...new Map(running.map((object) => [releaseOf(object.workload, object.version), object]))]
  // A namespace that a lesson hides a moment later must not keep the first colours from the rest.
  const namespaces = new Set(objects.map(({ namespace }) => namespace))
  if ([...lastNamespaces].some((namespace) => !namespaces.has(namespace))) {
    assignedSlots.clear()
    lastDrawn = new Set()
  }
  lastNamespaces = namespaces
  const uses = Array.from({ length: colourCount }, () => 0)
  const colours = new Map<string, string>()
  // The first colours are kept for the versions of what users see.
  const exposed = new Set(
    objects.filter(({ isExposed }) => isExposed).map(({ workload }) => releaseOf(workload, undefined)),
  )
  const isMinor = ({ workload }: GraphObject): boolean =>
    exposed.size > 0 && !exposed.has(releaseOf(workload, undefined))
  const knownFirst = releases.toSorted(([a], [b]) => Number(lastDrawn.has(b)) - Number(lastDrawn.has(a)))
  for (const [release, object] of knownFirst) {
    const fewest = Math.min(...uses)
    const spare = uses.includes(fewest, preferredCount) ? uses.indexOf(fewest, preferredCount) : uses.indexOf(fewest)
    const preferred = assignedSlots.get(release) ?? (isMinor(object) ? spare : preferredSlot(release, object.version))
    const slot = lastDrawn.has(release) || uses[preferred] === fewest ? preferred : spare
    assignedSlots.set(release, slot)
    uses[slot] = (uses[slot] ?? 0) + 1
    colours.set(release, `var(--identity-${slot})`)
  }
  lastDrawn = new Set(colours.keys())
  return colours
}
