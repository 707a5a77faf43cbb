// The pieces from which gates and their evidence are built.
import type { Pod } from "../../core/api/kinds/core/pod/types.ts"
import type { JsonObject } from "../../core/base/json.ts"
import { nameOf, textAt } from "../../core/base/json-path.ts"
import { nearest } from "../../core/base/spelling.ts"
import type { Labels } from "../../core/api/selectors.ts"
import { lastAppliedAnnotation } from "../../commands/kubectl/last-applied.ts"
import type { Message } from "../why/message.ts"
import {
  endOf,
  type Card,
  type Evidence,
  type Fact,
  type Field,
  type Gate,
  type GateName,
  type Row,
  type Track,
  type Words,
} from "../path/contract.ts"

/** A line of `messages/path.ts`. */
export const words = (key: string, about: Message["about"] = {}): Words => ({ say: `path/${key}`, about })

/** A diagnosis in its own words, without the reasons below it. */
export const wordsOf = ({ say, about }: Pick<Message, "say" | "about">): Words => ({ say, about })

export const notSet: Words = words("not-set")
const none: Words = words("none")

const valueLengthMax = 240

/** An error that wraps others has its cause at the end. */
const shortened = (text: string): string =>
  `${text.slice(0, valueLengthMax / 3)} … ${text.slice((-2 * valueLengthMax) / 3)}`

/** An empty value reads "not set". */
export function fact(label: Words, value: Words | number | boolean | undefined): Fact {
  if (typeof value === "object") return { label, value }
  const text = String(value ?? "").trim()
  return { label, value: text.length > valueLengthMax ? shortened(text) : text || notSet }
}

export const pair = (left: Fact, right: Fact, agrees: boolean): Row => ({ left, right, isWrong: !agrees })
export const alone = (left: Fact, isWrong = false): Row => ({ left, isWrong })

const listedMax = 6

/** The one that is spelt most like `requested` comes first, so that it is never left out. */
export function listed(values: Iterable<string | number>, requested = ""): Words {
  const all = [...new Set([...values].map(String))]
  const first = all.includes(requested) ? requested : nearest(requested, all)
  const inOrder = all.length > listedMax && first !== undefined ? [...new Set([first, ...all])] : all
  return inOrder.slice(0, listedMax).join(", ") + (all.length > listedMax ? ", …" : "") || none
}

export const labelTexts = (labels: Labels | undefined): readonly string[] =>
  Object.entries(labels ?? {}).map(([key, value]) => `${key}=${value}`)

const addedLabel = /-hash=|^controller-|^topology\.kubernetes\.io\/|kubernetes\.io\/pod-/

/** Without those that Kubernetes has added. */
export const ownLabels = (labels: Labels | undefined): readonly string[] =>
  labelTexts(labels).filter((label) => !addedLabel.test(label))

export const cardOf = (object: JsonObject): Card & { readonly kind: string } => ({
  kind: textAt(object, "kind"),
  name: nameOf(object),
})

export const requestCard: Card = { kind: words("request"), name: "" }

/** A namespace, or the cluster for "". */
export const scopeCard = (namespace = ""): Card =>
  namespace === "" ? { kind: words("cluster"), name: "" } : { kind: "Namespace", name: namespace }

export const fieldOf = (object: JsonObject, path: string): Field => ({
  kind: textAt(object, "kind"),
  name: nameOf(object),
  namespace: textAt(object, "metadata", "namespace"),
  path,
  applied:
    object["kind"] === "Secret"
      ? undefined
      : textAt(object, "metadata", "annotations", lastAppliedAnnotation) || undefined,
})

export const kubectl = (words: string, namespace = ""): string =>
  `kubectl ${words}${namespace === "" || namespace === "default" ? "" : ` -n ${namespace}`}`

export const describe = (object: JsonObject): string =>
  kubectl(`describe ${textAt(object, "kind").toLowerCase()} ${nameOf(object)}`, textAt(object, "metadata", "namespace"))

export const unreached = (name: GateName): Gate => ({ name, state: "unreached", sentences: [] })

/** Nothing is known about the gates after the first that was not passed. */
export function upToEnd(gates: readonly Gate[]): readonly Gate[] {
  const end = gates.findIndex(({ state }) => state !== "passed")
  return gates.map((gate, i) => (end >= 0 && i > end ? unreached(gate.name) : gate))
}

const tracksMax = 4

/** The tracks for which a path has room: those that have stopped, then those that wait. */
export function leastAdvanced(tracks: readonly Track[]): readonly Track[] {
  const progressOf = (track: Track): number => ["stopped", "waiting", undefined].indexOf(endOf(track)?.state)
  return tracks.toSorted((a, b) => progressOf(a) - progressOf(b)).slice(0, tracksMax)
}

/** A reference, beside the object of that name in another namespace. Undefined if no namespace has one. */
export function namesakeEvidence(
  from: Card,
  namespace: string,
  name: string,
  all: readonly JsonObject[],
): Evidence | undefined {
  const namesake = all.find((each) => nameOf(each) === name)
  const other = textAt(namesake, "metadata", "namespace")
  if (!namesake || other === namespace) return undefined
  return {
    cards: [from, cardOf(namesake)],
    rows: [
      pair(fact("name", name), fact("name", name), true),
      pair(fact("namespace", namespace), fact("namespace", other), false),
    ],
    command: `kubectl get ${textAt(namesake, "kind").toLowerCase()} -A`,
  }
}

/** Many images have no netstat. An ephemeral container shares the Pod's network. */
export const showOpenPorts = ({ metadata }: Pod): string =>
  `${kubectl(`debug ${metadata.name}`, metadata.namespace)} -it --image=busybox -- netstat -ltn`
