// Exam mode is enforced only here: the session refuses requests and redacts frames. The page only picks a layout.
import type { Micros } from "../../core/base/time.ts"
import { allowedFeatures, allowsPausing, isAllowedInput, type ExamFeature } from "../../world/scenarios/exam.ts"
import type { Input } from "../../core/sim/recording.ts"
import { isStart, type Start } from "../grading/result.ts"
import type { ExamView } from "../protocol/grading.ts"
import type { Frame } from "../protocol/protocol.ts"
import type { ScenarioRunView } from "../protocol/scenario.ts"
import type { WorldRequest } from "./request-categories.ts"
import type { DiagramRequest } from "../protocol/diagram.ts"

/** The exam that is taken in a cluster. It applies to all branches, and also after the scenario has ended. */
export interface Exam extends ExamView {
  readonly start: Start
  readonly startedAt: Micros
}

/** The exam that one of these inputs starts. */
export function findExam(inputs: readonly Input[]): Exam | undefined {
  for (const { at, body } of inputs.filter(isStart))
    if (body.student !== undefined)
      return {
        student: body.student,
        allowed: allowedFeatures(body.script),
        canPause: allowsPausing(body.script),
        start: body,
        startedAt: at,
      }
  return undefined
}

const requiredFeature: Readonly<Record<Exclude<WorldRequest["type"], "play" | "act">, ExamFeature | "none">> = {
  frame: "none",
  pace: "none",
  run: "none",
  type: "none",
  interrupt: "none",
  hangup: "none",
  resume: "none",
  eof: "none",
  edited: "none",
  downloaded: "none",
  complete: "none",
  check: "none",
  // Answered without advice (see coaching.ts).
  coach: "none",
  // Answered only after the end (see goal-feedback.ts).
  diagnose: "none",
  // The frame still lacks what the exam does not allow.
  debrief: "none",
  save: "none",
  share: "none",
  record: "none",
  result: "none",
  step: "none",
  // Reads etcd directly, so it would work while the API server is down.
  peek: "diagram",
  "object-edit": "diagram",
  follow: "diagram",
  // Stops at the next narrated event.
  skip: "narration",
  why: "why",
  survey: "why",
  requests: "instructor",
  seek: "rewind",
  fork: "rewind",
  "branch/name": "rewind",
  "branch/delete": "rewind",
  compare: "diagram",
  knowledge: "instructor",
  moments: "instructor",
  replay: "instructor",
  "what-if/list": "instructor",
  "what-if/run": "instructor",
  "changes/list": "instructor",
  "changes/suspects": "instructor",
  "changes/story": "instructor",
  until: "instructor",
  evaluate: "instructor",
  panels: "instructor",
}

/** Whether a student may make this request. */
export function isAllowedRequest({ allowed, startedAt }: Exam, request: WorldRequest): boolean {
  if (request.type === "play") return isAllowedInput(request.input.type, allowed)
  // Link actions are recorded as network rules.
  if (request.type === "act") return isAllowedInput(request.action.type.replace(/^link\//, "net/"), allowed)
  if (request.type === "seek" && request.at < startedAt) return false
  const feature = requiredFeature[request.type]
  return feature === "none" || allowed.includes(feature)
}

/** The History view tells what happened, so it counts as narration. */
export const allowedInExam = (exam: Exam | undefined, request: DiagramRequest): DiagramRequest =>
  !exam || exam.allowed.includes("narration")
    ? request
    : { ...request, parts: request.parts.filter((part) => part !== "history") }

/** A frame without what the student may not see. */
export function redactFrame({ student, allowed, canPause }: Exam, frame: Frame): Frame {
  return {
    ...(allowed.includes("diagram") ? frame : withoutCluster(frame)),
    exam: { student, allowed, canPause },
    lines: allowed.includes("narration") ? frame.lines : [],
    scenarioRun:
      frame.scenarioRun && !allowed.includes("instructor")
        ? redactScenario(frame.scenarioRun, allowed)
        : frame.scenarioRun,
  }
}

/** Keeps the list of machines, on which the student can open shells, and the alerts that call them in. */
const withoutCluster = ({ diagram, otherBranch: _otherBranch, ...frame }: Frame): Frame => ({
  ...frame,
  ...(diagram?.incidentAlerts !== undefined && { diagram: { incidentAlerts: diagram.incidentAlerts } }),
  hosts: frame.hosts.map((host) => ({ ...host, condition: "up", cut: false, processes: [] })),
  nodes: [],
  pods: [],
  resources: [],
  objects: [],
  gone: [],
  hops: [],
  traffic: undefined,
  timeline: frame.timeline && {
    ...frame.timeline,
    activity: { ...frame.timeline.activity, counts: [] },
    ready: { at: [], values: [] },
  },
})

const redactScenario = (
  { debrief: _debrief, diagnosis: _diagnosis, ...view }: ScenarioRunView,
  allowed: readonly ExamFeature[],
): ScenarioRunView => ({
  ...view,
  params: {},
  steps: [],
  focus: [],
  ...(view.taskList &&
    !allowed.includes("solutions") && {
      taskList: { ...view.taskList, tasks: view.taskList.tasks.map((task) => ({ ...task, review: undefined })) },
    }),
  goals: view.goals.map((goal) => ({
    ...goal,
    text: "",
    evidence: "",
    ...(!allowed.includes("why") && { why: "", remarks: undefined }),
  })),
})
