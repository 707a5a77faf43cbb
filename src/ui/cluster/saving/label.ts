import { listAt, textAt } from "../../../core/base/json-path.ts"
import { isObject, type JsonObject } from "../../../core/base/json.ts"
import type { Text } from "../../../messages/format.ts"
import { summarizeScript } from "../../../worker/protocol/scenario.ts"
import { activityIn, hasBasicFields, sandboxActivity, type SavedCluster } from "./cluster-store.ts"

const nameMax = 60

/** The bodies of a cluster's inputs. The engine has not validated them yet. */
export const inputBodies = ({ saved }: Pick<SavedCluster, "saved">): readonly JsonObject[] =>
  listAt(saved as unknown as JsonObject, "branches")
    .flatMap((branch) => listAt(branch, "inputs"))
    .flatMap(({ body }) => (isObject(body) ? [body] : []))

/** The title of the lesson, drill or exam in a cluster, and the exam's student. Each is "" if there is none. */
export function scenarioIn(cluster: SavedCluster): { readonly title: string; readonly student: string } {
  const starts = inputBodies(cluster).filter(({ type }) => type === "play/start")
  const start = starts.find((body) => "student" in body) ?? starts[0] ?? {}
  return { title: summarizeScript(start["script"]).title, student: textAt(start, "student") }
}

/** Whether a cluster runs no lesson or scenario. Injecting a fault starts a script too, but one with only a title. */
export function isSandboxCluster(cluster: Pick<SavedCluster, "saved" | "activity">): boolean {
  const startsScenario = ({ type, script }: JsonObject): boolean =>
    type === "play/start" && isObject(script) && Object.keys(script).some((field) => field !== "title")
  return (
    activityIn(cluster) === sandboxActivity &&
    hasBasicFields(cluster.saved) &&
    !inputBodies(cluster).some(startsScenario)
  )
}

/** A cluster's name: its lesson, drill or exam, or else the first thing that the user did in it. */
export function clusterName(t: Text, cluster: SavedCluster, title = scenarioIn(cluster).title): string {
  const { student } = scenarioIn(cluster)
  if (title !== "") return student === "" ? title : t("exam>saved", { title, student })
  const command = inputBodies(cluster).find(({ type }) => type === "terminal/line") ?? {}
  const appliedName = /\bname: *["']?([\w.-]+)/.exec(textAt(command, "stdin"))?.[1]
  const [subject = ""] = (appliedName ?? textAt(command, "line").trim()).split("\n")
  return subject === "" ? t("share>sandbox") : t("share>sandboxWith", { subject: shortened(subject) })
}

const shortened = (name: string): string => (name.length > nameMax ? `${name.slice(0, nameMax - 1)}…` : name)

/** A real date and time, in the user's locale and time zone. */
export const dateText = (millis: number): string =>
  new Date(millis).toLocaleString(undefined, { dateStyle: "medium", timeStyle: "short" })

/** What tells clusters of one name apart: the date, the number of actions and, for a sandbox, the seed. */
export function clusterDetails(t: Text, cluster: SavedCluster): string {
  const values = { date: dateText(cluster.keptAt), inputs: inputBodies(cluster).length, seed: cluster.saved.seed }
  return t(scenarioIn(cluster).title === "" ? "share>itemWithSeed" : "share>item", values)
}

/** A cluster's name and details in one line. */
export const clusterText = (t: Text, cluster: SavedCluster): string =>
  `${clusterName(t, cluster)}, ${clusterDetails(t, cluster)}`
