// Says what the stand-ins of one command assume: in full for a single one, and in a few lines for several.
import { callerOf } from "../../../core/api/calls/caller.ts"
import { callsIn, shownHost } from "../../../core/api/calls/calls.ts"
import type { Caller } from "../../../core/api/calls/contract.ts"
import type { Directory } from "../../../core/api/calls/directory.ts"
import type { PodSource } from "../../../core/api/calls/given-texts.ts"
import { callsVariable } from "../../../core/api/calls/stated-calls.ts"
import { assumptionsFor } from "../../../core/api/images/assumptions.ts"
import { settingsInManifest } from "../../../core/api/images/stand-in-settings.ts"
import type { Container, Pod } from "../../../core/api/kinds/core/pod/types.ts"
import { nameOf, textAt, valueAt } from "../../../core/base/json-path.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import type { NetworkRun } from "../../../machine/terminal/network/effects.ts"

export interface WrittenContainer {
  readonly object: JsonObject
  readonly spec: Pod["spec"]
  readonly container: Container
}

const namedMax = 3

/** "a", "a, b" or "a, b, c and 2 more". */
export function firstFew(names: readonly string[]): string {
  const distinct = [...new Set(names)]
  const more = distinct.length > namedMax ? ` and ${distinct.length - namedMax} more` : ""
  return distinct.slice(0, namedMax).join(", ") + more
}

/** An image's name without its registry, folders and digest. */
export const shortImage = (image: string): string => image.replace(/@.*/, "").replace(/^.*\//, "")

/** Only the ConfigMaps and Secrets that the same command has written are known. */
function callerIn({ object, spec, container }: WrittenContainer, objects: readonly JsonObject[]): Caller {
  const keyOf = (each: JsonObject): string =>
    `${textAt(each, "kind").toLowerCase()}s/${textAt(each, "metadata", "namespace")}/${nameOf(each)}`
  const labels = valueAt(object, ["spec", "template", "metadata", "labels"]) ?? valueAt(object, ["metadata", "labels"])
  const metadata = { name: nameOf(object), namespace: textAt(object, "metadata", "namespace"), labels }
  return callerOf({ metadata, spec } as PodSource, container, {
    object: (key) => objects.find((each) => keyOf(each) === key),
  })
}

function assumptionLines(standIns: readonly WrittenContainer[]): readonly string[] {
  const lines = new Set(
    standIns.map(({ object, spec, container }) => {
      const assumptions = assumptionsFor(spec, container, textAt(object, "kind").endsWith("Job"))
      return `${container.image} (container ${container.name}) is not simulated: ${assumptions}`
    }),
  )
  if (lines.size <= 1) return [...lines]
  const images = firstFew(standIns.map(({ container }) => shortImage(container.image ?? "")))
  return [
    `${standIns.length} containers run stand-ins, because their images are not simulated: ${images}. ` +
      "Each is assumed to exist, to stay up and to listen where its manifest says. Its CPU and memory usage is invented, " +
      "and it makes no API requests. kubectl describe pod has the details",
  ]
}

function callLines(callers: readonly Caller[], directory: Directory | null): readonly string[] {
  if (!directory)
    return callers.some(({ addresses, stated }) => stated.length > 0 || addresses.some(({ isWord }) => !isWord))
      ? ["stand-ins call nothing in this cluster, because its profile is older than 7. They do in a new cluster"]
      : []
  const calls = callers.flatMap((caller) => callsIn(directory)(caller))
  if (new Set(callers.map(({ workload }) => workload)).size === 1 && calls.every(({ kind }) => kind === "unused"))
    return []
  const outside = firstFew(
    calls.filter(({ kind }) => kind === "outside").map((call) => shownHost(call, call.address.host)),
  )
  return [
    "for each request, a stand-in calls every address that its manifest gives it. " +
      `Its log lists them, and the variable ${callsVariable} changes them`,
    ...(outside ? [`assumed to be outside the cluster, and to answer: ${outside}`] : []),
  ]
}

/** `standIns` have a new image. `changed` are stand-ins with a new ORRERY_ variable. `objects` is all that was written. */
export function* standInNotices(
  standIns: readonly WrittenContainer[],
  changed: readonly WrittenContainer[],
  objects: readonly JsonObject[],
): NetworkRun<readonly string[]> {
  if (standIns.length + changed.length === 0) return []
  const directory = (yield { type: "directory" }) as Directory | null
  const assumptions = assumptionLines(standIns)
  const problems = [...standIns, ...changed].flatMap((each) =>
    [...settingsInManifest(each.container).problems, ...callerIn(each, objects).problems]
      .filter((problem) => !assumptions.some((line) => line.includes(problem)))
      .map((problem) => `${nameOf(each.object)} (container ${each.container.name}): ${problem}`),
  )
  const callers = [...standIns, ...(directory ? [] : changed)].map((each) => callerIn(each, objects))
  return [...assumptions, ...(callers.length > 0 ? callLines(callers, directory) : []), ...problems]
}
