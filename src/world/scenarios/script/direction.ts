import { optional, record } from "../../../core/base/shape/record.ts"
import { oneOf, text } from "../../../core/base/shape/scalars.ts"
import { described, list } from "../../../core/base/shape/shape.ts"
import {
  calloutLengthMax,
  cardFacts,
  causeLevels,
  diagramParts,
  messageLevels,
  metricsTabs,
  queryLengthMax,
  wordings,
  historyModes,
} from "../direction.ts"

const key = text({ max: 300 })

/** The schema of `diagram` in a scenario and in a lesson's front matter. */
export const directionShape = record({
  show: optional(
    described("The parts that are drawn. Default: `all`", list(oneOf(...diagramParts, "all"), { min: 1, max: 20 })),
  ),
  facts: optional(described("What cards show besides name and status", list(oneOf(...cardFacts), { max: 10 }))),
  messages: optional(
    described(
      "Which messages are drawn: an action's `writes`, the whole `action`, or `all` with heartbeats (the default)",
      oneOf(...messageLevels),
    ),
  ),
  wording: optional(described('Whether a message reads "create Pod" or, by default, "POST pods"', oneOf(...wordings))),
  causes: optional(described("Whether cards and captions say why something is broken", oneOf(...causeLevels))),
  history: optional(
    described("Whether a strip of the History view is drawn under the diagram", oneOf(...historyModes)),
  ),
  include: optional(
    described("Objects of hidden namespaces to draw, by the start of their key", list(key, { max: 10 })),
  ),
  exclude: optional(
    described(
      "Namespaces that are not drawn. NAMESPACE/NAME, or /NAME without a namespace, takes the objects of that name, and what they own, out of the Cluster, Map and Pod views",
      list(key, { max: 10 }),
    ),
  ),
  camera: optional(described("The cards to bring into view", list(key, { max: 10 }))),
  machines: optional(
    described(
      "What the Machine view draws: MACHINE or MACHINE/PROCESS, each followed by any paths to draw with it",
      list(key, { max: 12 }),
    ),
  ),
  metrics: optional(described("The tab of the Metrics view", oneOf(...metricsTabs))),
  workload: optional(described("The workload whose metrics or connections are shown, as NAMESPACE/NAME", key)),
  query: optional(described("The PromQL query that the Metrics view shows", text({ max: queryLengthMax }))),
  callouts: optional(
    described(
      `Notes of up to ${calloutLengthMax} characters, each with a card's key: {card, text}`,
      list(record({ card: key, text: text({ max: calloutLengthMax }) }), { max: 5 }),
    ),
  ),
})
