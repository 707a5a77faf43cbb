import { scenarioTextMax } from "../../../core/api/yaml-limits.ts"
import { arrivalPatterns, triesMax } from "../../traffic/flows.ts"
import { bodyLengthMax, methods } from "../../traffic/methods.ts"
import { addonNames } from "../../../core/base/addons.ts"
import type { Json, JsonObject } from "../../../core/base/json.ts"
import { isObject, whyNotJson } from "../../../core/base/json.ts"
import { linkShape } from "../../../core/base/shape/link.ts"
import { optional, record } from "../../../core/base/shape/record.ts"
import { duration, oneOf, text, booleanShape, integerShape } from "../../../core/base/shape/scalars.ts"
import {
  described,
  dictionary,
  either,
  list,
  mapShape,
  scalar,
  type Shape,
  type Shaped,
} from "../../../core/base/shape/shape.ts"
import { browserShape } from "./browser.ts"
import { directionShape } from "./direction.ts"
import { diagnosisShape } from "../diagnosis.ts"
import { examShape } from "../exam.ts"
import { faultKinds } from "../faults/index.ts"
import { knowledgeLevels } from "../knowledge.ts"
import { preserveShape } from "../preserve/rules.ts"
import { labCommandShape, labSetupShape } from "../lab/contract.ts"
import { stages } from "../incident/contract.ts"
import { experimentShape } from "./experiment.ts"

const name = text({
  max: 60,
  pattern: /^[a-z0-9]([-a-z0-9]*[a-z0-9])?$/,
  like: "a name of lower case letters, digits and hyphens",
})
/** A goal without a title shows its name, which may therefore be in any script. */
const goalName = text({
  max: 60,
  pattern: /^[a-z0-9\u00c0-\uffff]([-a-z0-9\u00c0-\uffff]*[a-z0-9\u00c0-\uffff])?$/,
  like: "a name of lower case letters, digits and hyphens",
})
const param = /^[a-z][A-Za-z0-9]{0,39}$/
const expression = described("A CEL expression, such as pods('app=web').size() >= 3", text({ max: 5_000 }))
const prose = text({ max: 2_000 })
const json: Shape<Json, Json> = {
  schema: {},
  problems: (value, path) =>
    whyNotJson(value, path, 20) === undefined ? [] : [{ path, message: "is nested too deeply" }],
  parse: (value) => value,
}
const mapping = scalar<JsonObject, JsonObject>(
  { type: "object" },
  (value) => (isObject(value) && whyNotJson(value, "", 20) === undefined ? value : undefined),
  "a mapping",
)

/** A file in the scenario's folder: its name and, once inlined, its text. */
export interface Manifest {
  readonly name: string
  readonly text?: string
}

const fileName = text({
  max: 200,
  pattern: /^(\w[\w.-]*\/)*\w[\w.-]*\.(ya?ml|json)$/,
  like: "the name of a YAML file in the scenario's folder",
})
const manifest: Shape<Manifest, string | Required<Manifest>> = either(
  mapShape(fileName, (file): Manifest => ({ name: file })),
  record({ name: fileName, text: text({ max: scenarioTextMax }) }),
)

const object = described(
  "An object as kubectl names it: deployment/web",
  text({
    max: 300,
    pattern: /^[a-z][a-z0-9.]*\/[a-z0-9]([-.a-z0-9]*[a-z0-9])?$/,
    like: "an object such as deployment/web",
  }),
)
const namespace = optional(name)

/** A shell command. All commands of a scenario share one shell, unless they name another. */
export type ShellCommand = {
  readonly line: string
  /** The command's complete standard input. */
  readonly stdin?: string
  readonly shell?: string
  readonly node?: string
}

const source = text({ max: scenarioTextMax })
const shellCommand: Shape<ShellCommand, string | ShellCommand> = either(
  mapShape(source, (line): ShellCommand => ({ line })),
  record({
    line: source,
    stdin: optional(source),
    shell: optional(name),
    node: optional(described("Run the command as root on this node", text({ max: 300 }))),
  }),
)

const trafficTarget = described(
  "Where users send requests: svc/web, ingress/shop, gateway/main, or svc/web.NAMESPACE:PORT",
  text({ max: 300 }),
)
const noRetry: Shape<"none", "none"> = scalar(
  { type: "string", enum: ["none"] },
  (value) => (value === "none" ? value : undefined),
  "none, or a mapping such as {tries: 3}",
)
const requestFields = {
  arrivals: optional(
    described("How users arrive. Default: `random` from profile 6, and otherwise `even`", oneOf(...arrivalPatterns)),
  ),
  host: optional(
    described(
      "The Host header. Default: the first host of the Ingress or of the Gateway's routes",
      text({ max: 253, pattern: /^[a-z0-9][-.a-z0-9]*$/, like: "a host name such as shop.example.com" }),
    ),
  ),
  method: optional(described("Default: `GET`, or `POST` with a `body`", oneOf(...methods))),
  path: optional(
    described(
      "The path to request. Default: `/` if it is routed, or else the first path in the rules",
      text({ max: 200 }),
    ),
  ),
  body: optional(
    described(
      "Up to 2,000 characters, for `POST`, `PUT` or `PATCH`. It is sent as JSON if it is JSON, and otherwise as a form: `vote=a`",
      text({ max: bodyLengthMax }),
    ),
  ),
  from: optional(
    described("From outside, users reach a Service through its load balancer or node port", oneOf("inside", "outside")),
  ),
  keepAlive: optional(described("Whether connections are reused. Default: false", booleanShape)),
  failOn4xx: optional(
    described("Count a 4xx response as a failed request. Default: only through an Ingress or a Gateway", booleanShape),
  ),
  retry: optional(
    described(
      "`none`, or up to 10 tries in all with a back-off that doubles: `{tries: 3, backoff: 100ms}`",
      either(record({ tries: integerShape(1, triesMax), backoff: optional(duration) }), noRetry),
    ),
  ),
  retryDns: optional(
    described("Each new request repeats an unanswered DNS query. Default: only in an experiment", booleanShape),
  ),
  timeout: optional(described("For each try, from 100ms to 30s. Default: 2s", duration)),
}

/**
 * The schema of a `traffic` action. With `to`, it starts a stream of user requests. Without `to`, it changes the rate
 * of the stream called `name`, and a rate of 0 stops that stream.
 */
const trafficSpec = record({ name, to: optional(trafficTarget), rps: integerShape(0, 20_000), ...requestFields })

const action = record(
  {
    apply: optional(described("Applies a manifest, such as `web.yaml`", manifest)),
    patch: optional(
      described(
        "Applies a merge patch: `{object: deployment/web, with: {spec: {replicas: 2}}}`. Also takes `namespace`",
        record({ object, namespace, with: mapping }),
      ),
    ),
    delete: optional(
      described(
        "Deletes without waiting: `pod/web-0`, or `{object, namespace}`",
        either(object, record({ object, namespace })),
      ),
    ),
    kubectl: optional(described("The arguments of a kubectl command", prose)),
    run: optional(
      described(
        "A shell command on the laptop. The long form takes `line`, `stdin`, a `node` to run on and the name of a separate `shell`",
        shellCommand,
      ),
    ),
    traffic: optional(
      described("Starts a stream of requests. Without `to` it changes the rate, and `rps: 0` stops it", trafficSpec),
    ),
    say: optional(described("Shows a message", prose)),
    focus: optional(described("Highlights these parts of the diagram", list(text({ max: 300 }), { max: 20 }))),
    diagram: optional(described("Change what the diagram draws", directionShape)),
    pause: optional(described("Pauses the clock", booleanShape)),
  },
  { one: ["apply", "patch", "delete", "kubectl", "run", "traffic", "say", "focus", "diagram", "pause"] },
)

const target = record({
  names: optional(described("Machines, Pods or images, by name", list(text({ max: 300 }), { min: 1, max: 100 }))),
  selector: optional(described("A label selector, such as app=web", text({ max: 500 }))),
  namespace: optional(described("The namespace of the Pods", name)),
  image: optional(
    described("Only containers that run this image, so that a rollback cures the fault", text({ max: 300 })),
  ),
  zones: optional(described("Only targets in these zones", list(name, { min: 1, max: 26 }))),
  count: optional(described("Picks this many of the matches at random", integerShape(1, 1_000))),
  percent: optional(described("Picks this share of the matches at random", integerShape(1, 100))),
})

const fault = record({
  kind: oneOf(...faultKinds),
  target: optional(target),
  with: optional(mapping),
  duration: optional(duration),
  until: optional(described("The fault ends as soon as this CEL expression is true", expression)),
})

const step = record(
  {
    name: described("The name that `after` and `since` refer to", name),
    title: optional(described("Its label in the History view. Default: its command or fault", text({ max: 100 }))),
    at: optional(described("Runs this long after the clock started", duration)),
    after: optional(described("Runs 100 ms after that step started, without waiting for its command", name)),
    when: optional(described("Runs as soon as this expression is true", expression)),
    every: optional(described("Repeat the step at this interval, at least 1s", duration)),
    times: optional(described("With `every`: how many times the step runs in all", integerShape(1, 10_000))),
    fault: optional(described("The fault to inject", fault)),
    do: optional(described("The action to take", action)),
    mayFail: optional(
      described(
        "The run continues even if the command is rejected as malformed. In an experiment, any failure of the step is a result",
        booleanShape,
      ),
    ),
    byLearner: optional(
      described(
        "The step stands for the learner, as in a solution. With a past, it waits until the scenario opens",
        booleanShape,
      ),
    ),
    reveal: optional(
      described(
        "When the learner is told about the step. `OnGoal` means at the end. Default: `Always`",
        oneOf("Always", "OnGoal", "Never"),
      ),
    ),
  },
  { one: ["at", "after", "when"] },
  { one: ["fault", "do"] },
)

const podField = optional(text({ max: 300 }))

const testStep = record({
  let: optional(described("Values to remember for later steps", dictionary(expression, { name: param, max: 10 }))),
  pod: optional(
    described(
      "Start a new Pod. Expressions probe from it with the source 'new'",
      record({
        namespace: podField,
        labels: optional(dictionary(text({ max: 300 }), { name: /^[\w./-]{1,317}$/, max: 20 })),
        serviceAccount: podField,
        node: podField,
        image: podField,
      }),
    ),
  ),
  fault: optional(described("A fault to inject", fault)),
  traffic: optional(
    described(
      "Starts or changes a stream of requests. `traffic()` counts from the start of the test. Set `arrivals: even`, so that no short outage is missed by luck",
      trafficSpec,
    ),
  ),
  run: optional(described("A shell command that must succeed. What it prints is the variable output", source)),
  node: optional(described("Run the command as root on this node", text({ max: 300 }))),
  fails: optional(described("The command must fail", booleanShape)),
  survives: optional(
    described(
      "Replace the Pods, reboot the machines or let minutes pass. What was ready, and the goal's expect, must hold again",
      oneOf("NewPods", "Reboot", "Time"),
    ),
  ),
  wait: optional(described("Lets this much time pass", duration)),
  expect: optional(described("An expression that must become true", expression)),
  within: optional(described("How long the expression may take to become true. Default 10s", duration)),
  stable: optional(described("How long the expression must then stay true", duration)),
  throughout: optional(described("The expression must be true at once, and at every moment for this long", duration)),
  say: optional(described("The feedback if this step fails. Default: that of the next step", prose)),
})

/** The schema of a goal's or a check's `test`. */
export const testShape = described(
  "Steps that run in a copy of the cluster once `expect` holds",
  list(testStep, { min: 1, max: 20 }),
)

/** The schema of a `let` outside a test. */
export const namedValuesShape = described(
  "Names for expressions, such as {web: deployment('web')}. Each is evaluated where it is used, and may use earlier ones",
  dictionary(expression, { name: param, max: 20 }),
)

const reason = record({ when: expression, say: prose })

const goalFields = {
  name: described("The name that hints and results refer to", goalName),
  title: optional(described("What the learner sees. Default: the name, with spaces for hyphens", text({ max: 200 }))),
  let: optional(namedValuesShape),
  stage: optional(described("The stage of an incident that the goal belongs to", oneOf(...stages))),
  mode: optional(
    described("When the expression must hold. Default: `Eventually`", oneOf("Eventually", "Always", "Never", "AtEnd")),
  ),
  expect: optional(expression),
  test: optional(testShape),
  preserve: optional(preserveShape),
  within: optional(described("The deadline in simulated time, counted from `since` or from the start", duration)),
  since: optional(described("The step or mark at which the goal opens", name)),
  stable: optional(described("How long the expression must stay true", duration)),
  points: optional(described("What the goal is worth. Default: 1", integerShape(0, 1_000))),
  unless: optional(
    described("Feedback as `{when, say}`. The first entry that is true is shown", list(reason, { max: 20 })),
  ),
}

/** Only the reader of labs writes `verify`. */
const goal = record({ ...goalFields, verify: optional(labCommandShape) })

const hint = record({
  goal: optional(described("The goal that it helps with. A goal's hints are offered in order", goalName)),
  after: optional(described("The delay before it is offered", duration)),
  cost: optional(described("The points that opening it costs", integerShape(0, 1_000))),
  reveals: optional(
    described("The level of knowledge that opening the hint raises the page to", oneOf("API", "Everything")),
  ),
  text: described("Plain text, in which backticks mark code", prose),
})

const alert = record({
  name: described(
    "The name that `firing()` refers to",
    text({ max: 100, pattern: /^[A-Za-z]\w*$/, like: "a name such as HighErrorRate" }),
  ),
  expr: described("A PromQL expression. The alert is active while it returns a series", text({ max: 2_000 })),
  for: optional(described("How long the alert must be active before it fires", duration)),
  summary: optional(described("A Go template, such as {{ $value | humanizePercentage }} of requests fail", prose)),
  severity: optional(described("The value of the label severity. Default critical", name)),
})

const check = record({
  text: described("What is checked, in words. Shown after grading", prose),
  let: optional(namedValuesShape),
  expect: optional(expression),
  test: optional(testShape),
  points: optional(described("What the check is worth. Default: 1", integerShape(0, 1_000))),
  unless: optional(
    described(
      "Feedback as `{when, say}`. The first entry that is true replaces the test's message",
      list(reason, { max: 20 }),
    ),
  ),
})

const task = record({
  name: described("Its name in class sheets", name),
  title: described("The task's heading", text({ max: 200 })),
  domain: optional(described("The subject area. The result adds up the points of each", text({ max: 200 }))),
  text: described('Each line is a paragraph, or a list item if it starts with "- ". Backticks mark code', prose),
  host: optional(
    described("With `examHosts`, the machine on which the solution is shown to start", text({ max: 100 })),
  ),
  links: optional(described("Pages of documentation that the learner may open", list(linkShape, { max: 5 }))),
  let: optional(namedValuesShape),
  checks: described("What earns the task's points", list(check, { min: 1, max: 6 })),
  preserve: optional(preserveShape),
  explanation: optional(described("Shown above the solution", prose)),
  solution: optional(
    described(
      "The commands of a model solution. Write `{node, line}` for one on a node",
      list(shellCommand, { max: 20 }),
    ),
  ),
})

/** The schema of a solution file: timeline steps that run together with the scenario's own. */
export const solutionShape = record({ timeline: list(step, { min: 1, max: 100 }) })

/** The fields of a script: a scenario's `spec` without its cluster and seed. */
export const scriptFields = {
  title: optional(described("Shown from the start, so name the symptom and not the cause", text({ max: 200 }))),
  description: optional(described("The task, as plain text in which backticks mark code", text({ max: 5_000 }))),
  minutes: optional(
    described("Estimated time to solve it, in minutes. With tasks, the time limit", integerShape(1, 600)),
  ),
  difficulty: optional(described("1, 2 or 3. The course page lists easier drills first", integerShape(1, 3))),
  debrief: optional(
    described("Markdown shown at the end: the cause, useful commands, a link to a report", text({ max: 10_000 })),
  ),
  diagnosis: optional(described("Asks the learner for the cause at the end, and shows how to find it", diagnosisShape)),
  diagram: optional(described("What the diagram draws at the start", directionShape)),
  browser: optional(described("The page that the Browser pane opens when the clock starts", browserShape)),
  exam: optional(examShape),
  experiment: optional(
    described("Makes the scenario an experiment, with settings that a reader can change", experimentShape),
  ),
  knowledge: optional(
    described(
      "What the page shows until the run ends: everything (the default), only what the API reports, or only what the learner's commands have shown",
      oneOf(...knowledgeLevels),
    ),
  ),
  marks: optional(described("The names of moments that a lesson sets", list(name, { max: 50 }))),
  params: optional(
    described(
      "Variables for expressions and for `{{ name }}` in texts: `{value: 3}`, or `{pick: EXPRESSION}` for a random item of a list",
      dictionary(record({ pick: optional(expression), value: optional(json) }, { one: ["pick", "value"] }), {
        name: param,
        max: 20,
      }),
    ),
  ),
  let: optional(namedValuesShape),
  addons: optional(described("Installed before the manifests", list(oneOf(...addonNames), { max: addonNames.length }))),
  manifests: optional(
    described(
      "The objects to start with: file names relative to the scenario, or `{name, text}`",
      list(manifest, { max: 50 }),
    ),
  ),
  traffic: optional(
    described(
      "Streams of requests that run from the start",
      list(
        record({
          name: described("Its name in `traffic()`", name),
          to: trafficTarget,
          rps: described("Requests per second", integerShape(1, 1_000)),
          ...requestFields,
        }),
        { max: 10 },
      ),
    ),
  ),
  timeline: optional(described("The steps that inject faults and run commands", list(step, { max: 100 }))),
  goals: optional(described("What the learner must achieve", list(record(goalFields), { max: 50 }))),
  tasks: optional(
    described("Numbered tasks that are graded at the end, instead of goals", list(task, { min: 1, max: 30 })),
  ),
  taskSet: optional(
    described("Set by the task bank: the name under which the page records the result", text({ max: 500 })),
  ),
  practice: optional(
    described("With one task: the learner can check it repeatedly, and open hints and the solution", booleanShape),
  ),
  passPercent: optional(
    described("With tasks: the share of the points needed to pass. Default 100", integerShape(1, 100)),
  ),
  hints: optional(described("Help that the learner can open", list(hint, { max: 50 }))),
  past: optional(described("How much of the timeline is simulated before the scenario opens. At most 15m", duration)),
  alerts: optional(described("Prometheus alerting rules. They need the add-on monitoring", list(alert, { max: 20 }))),
  outageCost: optional(
    described("The most points that requests lost by the learner's own changes can cost", integerShape(0, 1_000)),
  ),
  openWhen: optional(described("The learner sees the scenario as being prepared until this is true", expression)),
  stopWhen: optional(
    described(
      "Ends the run early: `{when: EXPRESSION, verdict: Failed}`, or `Passed`",
      list(record({ when: expression, verdict: oneOf("Passed", "Failed") }), { max: 20 }),
    ),
  ),
}

/** The schema of a script, as it is written and recorded. `lesson` is the id of the lesson that it belongs to. */
export const script = record({
  ...scriptFields,
  lesson: optional(name),
  goals: optional(list(goal, { max: 50 })),
  labSetup: optional(labSetupShape),
  /** A lesson's code blocks, if it uses `ORRERY_` variables. The learner may apply these (code-variables/watch.ts). */
  givenManifests: optional(list(text({ max: scenarioTextMax }), { max: 1_000 })),
})

export type Script = Shaped<typeof script>
export type StepSpec = Shaped<typeof step>
export type GoalSpec = Shaped<typeof goal>
export type AlertSpec = Shaped<typeof alert>
export type TaskSpec = Shaped<typeof task>
export type TestStepSpec = Shaped<typeof testStep>
export type FaultSpec = Shaped<typeof fault>
export type TargetSpec = Shaped<typeof target>
export type ActionSpec = Shaped<typeof action>
export type TrafficSpec = Shaped<typeof trafficSpec>
