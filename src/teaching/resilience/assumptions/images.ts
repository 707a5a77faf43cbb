// What cannot be known about an image that is not simulated.
import { standInVariables } from "../../../core/api/images/stand-in-settings.ts"
import { assumedPorts, declaredPortsOf, expectationsOf, probesOf } from "../../../core/api/images/stand-in.ts"
import type { Container, Pod } from "../../../core/api/kinds/core/pod/types.ts"
import { listAt, nameOf, textAt, valueAt } from "../../../core/base/json-path.ts"
import { internalHost } from "../../../machine/containers/images/absent.ts"
import type { DeclaredImage } from "../../../machine/containers/images/declared.ts"
import { findImage, referenceOf, standIn } from "../../../machine/containers/images/index.ts"
import { isMisspelling } from "../../../machine/containers/images/misspellings.ts"
import { kubectl, labelTexts } from "../../diagnosis/evidence.ts"
import { kindOf, namespaceOf } from "../manifest.ts"
import { containerPath, containersOf, podLabelsOf, type Draft } from "../pod-specs.ts"
import type { Assumption } from "./contract.ts"
import type { Preparation, Workload } from "./preparation.ts"

/** Such as ${IMAGE} or <registry>/shop, which a pipeline replaces. */
export const placeholder = /\$[{(\w]|<[^>]+>|\{\{|#\{|^[A-Z_]{3,}$|__\w+__/

/** Returns the images that the registry must refuse, because the reader has withdrawn that they can be pulled. */
export function adaptImages(it: Preparation): readonly DeclaredImage[] {
  const refused = new Set<string>()
  for (const workload of it.workloads)
    for (const container of containersOf(workload.spec)) {
      const image = textAt(container, "image")
      if (!assumePulled(it, workload, container) && standIn(image)) refused.add(image)
      if (standIn(textAt(container, "image"))) assumeBehavior(it, workload, container, image)
    }
  return [...refused].map((name) => ({
    name,
    from: "busybox",
    credentials: { username: "owner", password: "unknown" },
  }))
}

/** How a manifest's Pods are selected on the command line. */
export const podsOf = ({ object }: Pick<Workload, "object">): string => {
  const [label = kindOf(object) === "Job" ? `job-name=${nameOf(object)}` : undefined] = labelTexts(podLabelsOf(object))
  if (kindOf(object) === "Pod") return nameOf(object)
  return label === undefined ? "POD" : `-l ${label}`
}

/** An image that no registry has gets a name under which it runs as a stand-in. A typo still fails. */
function assumePulled(it: Preparation, workload: Workload, container: Draft): boolean {
  const { object, spec, field } = workload
  const image = textAt(container, "image")
  const reference = referenceOf(image)
  const found = reference && findImage(reference).type
  const isUnknown =
    reference !== undefined &&
    (found === "no registry" || found === "no repository" || reference.host === internalHost) &&
    !isMisspelling(reference.repository)
  const isNeverPulled = container["imagePullPolicy"] === "Never"
  const isPlaceholder = placeholder.test(image)
  if (!isUnknown && !isNeverPulled && !isPlaceholder && !standIn(image)) return true
  const isAlwaysPulled =
    (container["imagePullPolicy"] ?? ((reference?.tag || "latest") === "latest" && "Always")) === "Always"
  const secrets = listAt(spec, "imagePullSecrets").map((secret) => textAt(secret, "name"))
  const text = (): string => {
    if (isPlaceholder)
      return `Something replaces ${image} with an image's name before the text is applied. kubectl does not.`
    if (isNeverPulled) return `${image} is already on the node, because its imagePullPolicy is Never.`
    if (isUnknown && isAlwaysPulled)
      return `${image} is in no public registry, so it is taken to be your own image. The kubelet always pulls it, so a copy on the node does not help.`
    if (isUnknown)
      return `${image} is in no public registry, so it is taken to be your own image, and to be on the node.`
    return secrets.length > 0
      ? `${image} exists, and can be pulled with Secret ${secrets.join(", ")} of namespace ${namespaceOf(object)}.`
      : `${image} exists, and the nodes can pull it without imagePullSecrets.`
  }
  const holds = it.assume({
    id: `image/${image}`,
    text: text(),
    command: kubectl(`describe pod ${podsOf(workload)}`, namespaceOf(object)),
    symptoms: ["image"],
    fields: [field(`${containerPath(spec, container)}.image`)],
    gate: { name: "image", word: isNeverPulled ? "on the node" : "stand-in" },
    isSuspect: isPlaceholder || (isUnknown && isAlwaysPulled),
    control: "withdraw",
  })
  if (holds && isNeverPulled) container["imagePullPolicy"] = "IfNotPresent"
  if (holds && (isUnknown || isPlaceholder)) {
    const name = reference?.repository.split("/").at(-1) ?? textAt(container, "name")
    container["image"] = `local.example.com/${name}:${reference?.tag || "latest"}`
  }
  return holds
}

type Statement = Omit<Assumption, "id" | "fields">

/** `image` is its name in the text. */
function assumeBehavior(it: Preparation, workload: Workload, draft: Draft, image: string): void {
  const { object, spec, field } = workload
  const container = draft as Container
  const at = containerPath(spec, draft)
  const namespace = namespaceOf(object)
  const expected = expectationsOf(spec as Pod["spec"], container, kindOf(object).endsWith("Job"))
  const isShared =
    it.workloads.flatMap((each) => containersOf(each.spec)).filter((each) => each["image"] === draft["image"]).length >
    1
  const name = image.replace(/.*\//, "").replace(/@.*/, "") + (isShared ? ` in ${nameOf(object)}` : "")
  const assume = (topic: string, path: string, assumption: Statement, variable?: string): void => {
    const id = `${topic}/${namespace}/${nameOf(object)}/${container.name}`
    it.assume({ ...assumption, id, fields: [field(`${at}.${path}`)] })
    const value = it.choices[id]
    if (variable !== undefined && typeof value === "number")
      draft["env"] = [...listAt(draft, "env"), { name: variable, value: String(value) }]
  }
  const logs = kubectl(`logs ${podsOf(workload)} -c ${container.name}`, namespace)
  const exit: Statement = {
    text: `${name} is not simulated. Its program ${expected.finishes ? "finishes successfully" : "starts, and stays up"}.`,
    command: expected.finishes ? logs : `${logs} --previous`,
    symptoms: ["crash", "unreachable"],
    gate: { name: at.startsWith("init") ? "init" : "running", word: "stand-in" },
    control: "exitCode",
  }
  assume("exit", "image", exit, standInVariables.exitCode)
  const [program = ""] = container.command ?? []
  if (/^-|\s/.test(program))
    assume("command", "command", {
      text: `The image has a program named \`${program}\`. The first item of \`command\` is only the program, and its arguments follow or go in \`args\`.`,
      symptoms: ["crash"],
      isSuspect: true,
    })
  const limit = valueAt(draft, ["resources", "limits", "memory"])
  assume("memory", "resources.limits.memory", {
    text: `${name} needs less memory than ${typeof limit === "string" ? `its limit, ${limit}` : "its node has free"}.`,
    command: kubectl(`top pod ${podsOf(workload)}`, namespace),
    symptoms: limit === undefined ? ["memory"] : ["memory", "crash"],
  })
  if (expected.finishes) return
  const repository = referenceOf(container.image ?? "")?.repository ?? ""
  const { required, optional, isAny } = assumedPorts(repository, declaredPortsOf(container), expected)
  const ports = [...required, ...optional]
  const isProbed = probesOf(container).length > 0
  const where = isAny ? "whichever port it is asked on" : `${ports.length === 1 ? "port" : "ports"} ${ports.join(", ")}`
  const port: Statement = {
    text: `${name} listens on ${where}, and not only on localhost.`,
    command: logs,
    symptoms: isProbed ? ["unreachable", "unready", "crash"] : ["unreachable"],
    gate: { name: "port", word: "assumed" },
    control: "port",
  }
  if (isAny ?? ports.length > 0) assume("port", "ports", port, standInVariables.ports)
  const probe = ["startupProbe", "livenessProbe", "readinessProbe"].find((each) => each in draft)
  if (probe === undefined) return
  const start: Statement = {
    text: `${name} starts at once, and its probes succeed.`,
    command: kubectl(`describe pod ${podsOf(workload)}`, namespace),
    symptoms: probe === "readinessProbe" ? ["unready", "unreachable"] : ["crash", "unready", "unreachable"],
    gate: { name: "ready", word: "assumed" },
    control: "seconds",
  }
  assume("start", probe, start, standInVariables.startSeconds)
}
