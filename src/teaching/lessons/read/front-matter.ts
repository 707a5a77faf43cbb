import type { Json } from "../../../core/base/json.ts"
import { optional, record } from "../../../core/base/shape/record.ts"
import { duration, oneOf, text, integerShape } from "../../../core/base/shape/scalars.ts"
import { described, dictionary, list, type Shape, type Shaped } from "../../../core/base/shape/shape.ts"
import { topologyShape } from "../../../world/cluster/topology-shape.ts"
import { preserveShape } from "../../../world/scenarios/preserve/rules.ts"
import { directionShape } from "../../../world/scenarios/script/direction.ts"
import { namedValuesShape, testShape } from "../../../world/scenarios/script/fields.ts"
import { diagramViews } from "../contract.ts"
import { panelsShape } from "./panels.ts"
import { languageTag } from "../../../core/base/language.ts"

const name = text({
  max: 60,
  pattern: /^[a-z0-9]([-a-z0-9]*[a-z0-9])?$/,
  like: "a name of lower case letters, digits and hyphens",
})
const feedbackText = text({ max: 400 })
const expression = (description: string): Shape<string> => described(`${description}, in CEL`, text({ max: 2_000 }))

/** Validates a value, and leaves parsing it to the scenario's reader. */
const asWritten = (shape: Shape<unknown>): Shape<Json> => ({ ...shape, parse: (value) => value })

const goal = record({
  id: described("The id that a check, requirement or attack refers to", name),
  let: optional(namedValuesShape),
  expect: optional(expression("The condition to meet")),
  test: optional(asWritten(testShape)),
  mode: optional(
    described(
      "Whether the condition must hold once (the default), always or never",
      oneOf("Eventually", "Always", "Never"),
    ),
  ),
  preserve: optional(asWritten(preserveShape)),
  within: optional(described("The time limit, in simulated time", duration)),
  since: optional(
    described("The mark or scenario step at which checking starts; by default, the start of the lesson", name),
  ),
  stable: optional(described("How long the condition must hold", duration)),
  unless: optional(
    described(
      "Feedback as `{when, say}`. The first entry that is true is shown",
      list(record({ when: expression("When to show this feedback"), say: feedbackText }), { max: 20 }),
    ),
  ),
})

/** The schema of a lesson.md's front matter. */
export const frontMatterShape = record({
  id: described("The lesson's id; links and saved progress refer to it", name),
  title: described("The lesson's heading", text({ max: 100 })),
  language: optional(
    described(
      "The language of lesson.md",
      text({ max: 35, pattern: languageTag, like: "a language tag such as es or pt-BR" }),
    ),
  ),
  summary: optional(described("One sentence for the course page", text({ max: 200 }))),
  exam: optional(
    described("The exam competencies that the lesson practises, such as K1.1", list(text({ max: 20 }), { max: 20 })),
  ),
  view: optional(described("The diagram view that the lesson starts with", oneOf(...diagramViews))),
  diagram: optional(described("What the diagram draws at the start", directionShape)),
  panels: optional(panelsShape),
  needs: optional(described("Lessons that should come before", list(name, { max: 10 }))),
  minutes: described("The estimated duration", integerShape(1, 600)),
  cluster: optional(described("The cluster's topology", topologyShape)),
  scenario: optional(
    described("A scenario file in the same folder that runs during the lesson", oneOf("scenario.yaml")),
  ),
  start: optional(
    described(
      "The files in start/. Needed only to open the lesson from the URL of its lesson.md",
      list(text({ max: 100 }), { max: 50 }),
    ),
  ),
  focus: optional(
    described(
      "What the diagram highlights, such as `nodes`, `node-1/kubelet` or `pods/default/web`",
      list(text({ max: 100 }), { max: 20 }),
    ),
  ),
  fidelity: optional(
    described(
      "For each subject: `real`, `simplified` or `not simulated`",
      dictionary(oneOf("real", "simplified", "not simulated"), { name: /^[\w ,'-]{1,60}$/, max: 20 }),
    ),
  ),
  let: optional(namedValuesShape),
  goal: optional(described("A single goal, instead of `goals`", goal)),
  goals: optional(described("The conditions that the lesson's tasks check", list(goal, { max: 30 }))),
  hints: optional(described("Hints for the last goal, revealed one at a time", list(feedbackText, { max: 10 }))),
  recap: optional(described("Predictions that come up for review after 1, 3, 7 and 21 days", list(name, { max: 5 }))),
  review: optional(
    described("Tasks of the task bank, by id, that come up for review instead of `recap`", list(name, { max: 10 })),
  ),
})

export type FrontMatter = Shaped<typeof frontMatterShape>

export const goalsOf = ({ goal: one, goals = [] }: FrontMatter): readonly Shaped<typeof goal>[] =>
  one ? [one, ...goals] : goals
