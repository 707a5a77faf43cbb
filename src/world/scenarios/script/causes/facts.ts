// Reads from a generated incident's script the names that its seed picked.
import { builtinRegistry } from "../../../../core/api/kinds/index.ts"
import { readDocuments } from "../../../../core/api/yaml.ts"
import { listAt, text, textAt, textsAt, valueAt } from "../../../../core/base/json-path.ts"
import { isObject, type Json, type JsonObject } from "../../../../core/base/json.ts"
import type { Culprit } from "../../culprit.ts"
import type { DeclaredCulprit } from "../../diagnosis.ts"

export interface IncidentFacts {
  /** The name and namespace of the workload that the cause affects. */
  readonly name: string
  readonly namespace: string
  readonly workload: Culprit
  readonly workloadNamed: (name: string) => Culprit
  /** The worker that the cause's command or fault names. */
  readonly node: string
  /** The release that came with the cause, and then the objects that it changed. */
  readonly release: readonly Culprit[]
  /** The first commit since the cause began whose subject starts like this, and then the objects that it changed. */
  readonly commit: (start: string) => readonly Culprit[]
  /** The first group of a match in the cause's command, or else in the debrief. */
  readonly nameIn: (pattern: RegExp) => string
}

/** The stages at which a new Pod can get stuck. Of two causes in one incident, that of the earlier stage is first. */
export const stages = ["create", "schedule", "pull", "configure", "start", "ready"] as const

export interface CauseNotes {
  /** Set if the cause can hide another. */
  readonly stage?: (typeof stages)[number]
  readonly culprits: readonly DeclaredCulprit[]
  readonly change: string
  readonly prevention: string
}

/** Causes by their titles, which are the choices of a scenario's `diagnosis`. */
export type CauseTable = Readonly<Record<string, (facts: IncidentFacts) => CauseNotes>>

export const object = (...parts: readonly string[]): Culprit => ({ type: "object", key: parts.join("/") })

/** The diagram draws a machine and its Node as one, so either counts. */
export const machine = (name: string): readonly Culprit[] => [{ type: "machine", name }, object("nodes", name)]

/** A commit from before the simulated past. The script does not have it, because it is part of the cluster's topology. */
export const oldCommit = (subject: string): Culprit => ({ type: "commit", subject })

export function factsOf(script: JsonObject): IncidentFacts {
  const steps = listAt(script, "timeline")
  const stepNamed = (name: string): JsonObject | undefined => steps.find((step) => step["name"] === name)
  const command = textAt(stepNamed("cause"), "do", "run", "line")
  const faultTargets = textsAt(stepNamed("fault-1"), "fault", "target", "names")
  const pushes = steps.filter(
    (step) => textAt(step, "fault", "kind") === "GitPush" && textAt(step, "when").startsWith("since('cause')"),
  )
  const commit = (start: string): readonly Culprit[] => {
    const push = pushes.find((each) => subjectOf(each).startsWith(start))
    return push ? [{ type: "commit", subject: subjectOf(push) }, ...objectsChangedBy(push)] : []
  }

  // The fix's condition names every workload, and its test begins by restarting the affected one.
  const fix = listAt(script, "goals").at(-1)
  const workloads = [...textAt(fix, "expect").matchAll(/workload\('(\w+)', '([^']+)', '([^']+)'\)/g)]
  const workloadNamed = (sought: string): Culprit => {
    const [, kind = "", , namespace = ""] = workloads.find((match) => match[2] === sought) ?? []
    return object(`${kind.toLowerCase()}s`, namespace, sought)
  }
  const [, name = "", namespace = ""] = /restart \w+\/(\S+) -n (\S+)/.exec(textAt(listAt(fix, "test")[0], "run")) ?? []
  return {
    name,
    namespace,
    workload: workloadNamed(name),
    workloadNamed,
    node: /node-\d+/.exec([...faultTargets, command].join(" "))?.[0] ?? "",
    release: commit(`Release ${name} `),
    commit,
    nameIn: (pattern) => (pattern.exec(command) ?? pattern.exec(textAt(script, "debrief")))?.[1] ?? "",
  }
}

const subjectOf = (push: JsonObject): string => textAt(push, "fault", "with", "message").split("\n", 1).join("")

function objectsChangedBy(push: JsonObject): readonly Culprit[] {
  const files = valueAt(push, ["fault", "with", "files"])
  return Object.values(isObject(files) ? files : {})
    .flatMap((file) => readDocuments(text(file)).documents)
    .map(({ value }) => objectOf(value))
}

function objectOf(manifest: Json): Culprit {
  const [apiVersion, kind] = [textAt(manifest, "apiVersion"), textAt(manifest, "kind")]
  const customResource = `${kind.toLowerCase()}s.${apiVersion.replace(/\/.*/, "")}`
  const resource = builtinRegistry.byKind(apiVersion, kind)?.plural ?? customResource
  const place = [textAt(manifest, "metadata", "namespace"), textAt(manifest, "metadata", "name")]
  return object(resource, ...place.filter((part) => part !== ""))
}
