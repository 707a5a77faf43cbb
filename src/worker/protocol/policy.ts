import type { Micros } from "../../core/base/time.ts"
import type { HintView } from "../../world/scenarios/hint-view.ts"
import { knowledgeLevels, type Knowledge } from "../../world/scenarios/knowledge.ts"

/** What the user can do outside a scenario, which also lists everything that a run can take away. */
const sandboxAbilities = {
  seeDiagram: true,
  /** The event log and the History view. */
  seeHistory: true,
  /** Whether cards, captions and the narrator say why something is broken, and not only that it is. */
  seeCauses: true,
  /** Objects as they are now, whether or not a command has shown them. */
  readObjects: true,
  /** The state of machines and processes, and the messages between them. */
  seeInternals: true,
  /** Whether explanations may use the machines' real state, which would give a hidden fault away. */
  seeFaults: true,
  /** A request's hops. */
  seeRequestPaths: true,
  /** The gates at which requests, Pods and nodes have stopped. They name the cause, so graded work needs its hint. */
  seeGates: true,
  seeChanges: true,
  /** An exam's model solutions, once it has ended. */
  seeSolutions: true,
  askWhy: true,
  /** Why a goal is not met. */
  askAboutGoals: true,
  /** What the check of such a goal has found in the cluster, beyond what users notice. */
  seeFindings: true,
  /** The coach and the editor's hints. */
  getAdvice: true,
  /** Whether the coach may look at the cluster, and not only at the command. */
  getAdviceOnCluster: true,
  tryWhatIf: true,
  rewind: true,
  changeMachines: true,
  changeTraffic: true,
  /** Buttons that install an add-on. Its command always works. */
  installAddons: true,
  /** Inject and end faults, and export the run as a scenario. */
  useInstructorTools: true,
  /** Evaluate a scenario's expressions, and read a lesson's panels. */
  evaluate: true,
  lecture: true,
  /** The list of what the scenario has done to the cluster. */
  listFaults: true,
  /** Show the scenario's hidden steps, and go on. */
  revealFaults: false,
  /** End the run, as the only way to its answer. */
  giveUp: false,
}

export type Ability = keyof typeof sandboxAbilities

/** What a run may show, and what ends it. The worker computes and enforces it, and the page's controls follow it. */
export interface RunPolicy {
  /** How much of the cluster is shown. When it changes, the page forgets the cluster, and frames carry all of it again. */
  readonly level: Knowledge
  /** When the run to which it applies began. After a rewind, that can be later than the time shown. */
  readonly runBegunAt?: Micros
  /** Whether the run is assigned work whose answer is still secret. */
  readonly isProtected: boolean
  /** The levels that the user may choose. Empty if only a hint shows more. */
  readonly levels: readonly Knowledge[]
  /** The hint that shows the whole cluster, where the script has none. */
  readonly levelHint?: HintView
  /** The goals whose expressions are shown. An expression can name the cause. */
  readonly expressions: "all" | "decided" | "none"
  readonly can: Readonly<Record<Ability, boolean>>
  /** Set if the end of the run is final. From this time on, it runs faster than real time only if the user confirms. */
  readonly fastUntil?: number
  /** Set if a fast-forward uses up an exam's time, so that the user must confirm it before `fastUntil` too. */
  readonly spendsExamTime?: true
}

export const sandboxPolicy: RunPolicy = {
  level: "Everything",
  isProtected: false,
  levels: knowledgeLevels,
  expressions: "all",
  can: sandboxAbilities,
}

/** Passes on what the page's lesson, lecture or embed says about causes. It is not recorded. */
export interface DirectionRequest {
  readonly type: "direction"
  readonly causes: "shown" | "hidden"
}

/** What a fast-forward may do only if the user confirms it. To end the run includes spending its time. */
export type FastForwardRisk = "spendTime" | "endRun"

/** A fast-forward has stopped, because the policy wants the user to confirm it. */
export interface FastForwardHeld {
  readonly type: "held"
  readonly risk: FastForwardRisk
}
