// Finds the exam in a cluster, and redacts its frames. The page only picks a layout.
import type { Micros } from "../../core/base/time.ts"
import { allowedFeatures, allowsPausing, type ExamFeature } from "../../world/scenarios/exam.ts"
import type { Input } from "../../core/sim/recording.ts"
import { isStart, type Start } from "../grading/result.ts"
import { withoutExpressions } from "../knowledge/filter.ts"
import type { ExamView } from "../protocol/grading.ts"
import type { Frame } from "../protocol/protocol.ts"
import type { ScenarioRunView } from "../protocol/scenario.ts"

/** The exam that is taken in a cluster. It applies to all branches, and also after the scenario has ended. */
export interface Exam extends ExamView {
  readonly allowed: readonly ExamFeature[]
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

/** A frame without what the student may not see. */
export function redactFrame({ student, allowed, canPause }: Exam, frame: Frame): Frame {
  return {
    ...(allowed.includes("diagram") ? frame : withoutCluster(frame)),
    exam: { student, canPause },
    lines: allowed.includes("narration") ? frame.lines : [],
    scenarioRun:
      frame.scenarioRun && !allowed.includes("instructor")
        ? redactScenario(withoutExpressions(frame.scenarioRun), allowed)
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
  steps: [],
  focus: [],
  ...(view.taskList &&
    !allowed.includes("solutions") && {
      taskList: { ...view.taskList, tasks: view.taskList.tasks.map((task) => ({ ...task, review: undefined })) },
    }),
  goals: view.goals.map((goal) => ({
    ...goal,
    ...(!allowed.includes("why") && { why: "", remarks: undefined }),
  })),
})
