import type { JsonObject } from "../../core/base/json.ts"
import type { ExamPool, IncidentPool } from "../practice/assigned.ts"
import type { Direction } from "../../world/scenarios/direction.ts"
import type { Panel } from "./panels/contract.ts"
import type { ExperimentSource, Review } from "../../world/experiments/contract.ts"
import type { Setting, SettingValues } from "../../world/scenarios/script/experiment.ts"
import type { WrittenScript } from "../../world/scenarios/script/written.ts"

/** The contents of a lesson's files by relative path: "lesson.md", "start/shop.yaml". Images are `data:` URLs. */
export type Files = Readonly<Record<string, string>>

/** The CEL source of a condition or value in a lesson. */
export type Expression = string

/** Text with embedded expressions, whose values come from the running cluster. */
export type Template = readonly (string | Value)[]
export interface Value {
  readonly value: Expression
}

/** An inline Markdown element of a lesson. It never contains anything that the page would execute. */
export type Inline =
  | string
  | Value
  | { readonly type: "strong" | "emphasis"; readonly words: readonly Inline[] }
  | { readonly type: "code"; readonly text: Template; readonly action?: CodeAction }
  | { readonly type: "break" }
  | { readonly type: "image"; readonly source: string; readonly alt: string }
  /**
   * `to` is a URL, a checkpoint of the lesson to rewind to ("#before"), a pane ("view:terminal"), a diagram view
   * ("diagram:pod"), the path of the learner's latest request that contains a text ("path:web") or its hops
   * ("hops:web"), a glossary term
   * ("glossary:pod") or a path through the course ("course:on-call").
   */
  | { readonly type: "link"; readonly to: string; readonly words: readonly Inline[] }

/** What a click on a lab's code does. */
export type CodeAction =
  | { readonly type: "copy" }
  | {
      readonly type: "run"
      /** Whether Ctrl-C is pressed first. */
      readonly interrupts: boolean
      /** The shell to use, if not the one that is shown. Its number on that machine starts at 1. */
      readonly shell?: { readonly host: string; readonly number: number }
    }

/** The panes beside the diagram that a lesson can link to. */
export const views = [
  "details",
  "editor",
  "browser",
  "objects",
  "events",
  "terminal",
  "traffic",
  "compare",
  "outline",
] as const

/** The diagram's views, in the order of the switcher. Links, lessons and embeds use these ids. */
export const diagramViews = [
  "cluster",
  "application",
  "pod",
  "machine",
  "control-plane",
  "history",
  "sequence",
  "network",
  "path",
  "metrics",
] as const
export type DiagramView = (typeof diagramViews)[number]

/** The image files that a lesson may show, by extension. */
export const imageTypes: Readonly<Record<string, string>> = {
  png: "image/png",
  jpg: "image/jpeg",
  jpeg: "image/jpeg",
  gif: "image/gif",
  webp: "image/webp",
  svg: "image/svg+xml",
}

/**
 * A fenced code block. With the language "console" it holds commands for the terminal, and with "yaml" it holds text
 * for the editor.
 */
export interface CodeBlock {
  readonly type: "code"
  readonly language: string
  readonly text: Template
  /** The machine that the commands run on, if not the laptop. */
  readonly host?: string
  /** The name under which the editor opens the block, as a file in the learner's home directory. */
  readonly file?: string
  /**
   * How `lesson check` treats the block. With "fails", running it must fail. With "example", it is validated but not
   * applied.
   */
  readonly expects?: "fails" | "example"
  readonly action?: CodeAction
  /** Whether it shows fields of the mapping that its task edits, as they should become. */
  readonly isChange?: true
  /** The path of the field at which a long block opens. */
  readonly at?: readonly string[]
}

/** The object that a task shows in an editor. */
export interface EditedObject {
  /** As kubectl takes it: "deployment/web". */
  readonly object: string
  readonly namespace?: string
  /** The path of the mapping at which the editor opens. Empty for the whole object. */
  readonly at: readonly string[]
}

/** The file of a machine that a task shows in an editor. */
export interface EditedFile {
  readonly host: string
  readonly path: string
  /** The path of the field at which the editor opens. Empty for the top of the file. */
  readonly at: readonly string[]
}

export type Block =
  | { readonly type: "paragraph" | "heading"; readonly words: readonly Inline[] }
  | {
      readonly type: "list"
      readonly ordered: boolean
      readonly start?: number
      readonly items: readonly (readonly Block[])[]
    }
  | CodeBlock
  /** Rows of cells; the first row is the header. */
  | { readonly type: "table"; readonly rows: readonly (readonly (readonly Inline[])[])[] }
  | { readonly type: "quote"; readonly blocks: readonly Block[] }
  /** Hidden until the reader opens it. */
  | { readonly type: "details"; readonly summary: readonly Inline[]; readonly blocks: readonly Block[] }

/** What a step asks the diagram to draw. */
export type StepDirection = Direction<Template>

/** The page that a step opens in the Browser pane. */
export interface StepPage {
  /** Empty if the step closes the pane. */
  readonly url: Template
  readonly autoRefresh: boolean
}

/** A fact of the cluster that a step's text states. Only `lesson check` evaluates it. */
export interface Assertion {
  readonly expression: Expression
  /** Whether it must hold until the learner moves on, and not only when the step opens. */
  readonly isLasting: boolean
  readonly line: number
}

/** One step of a lesson. Steps are shown in order. */
export type Step = {
  /** The diagram view to switch to when the step opens. */
  readonly view?: DiagramView
  readonly diagram?: StepDirection
  readonly browser?: StepPage
  /** The ids of the panels that are shown from this step on. */
  readonly panels?: readonly string[]
  readonly assertions?: readonly Assertion[]
} & (
  | { readonly type: "words"; readonly blocks: readonly Block[] }
  /** A named point in time that the learner can rewind to. */
  | { readonly type: "mark"; readonly id: string; readonly blocks: readonly Block[] }
  | Prediction
  /** Runs the cluster until `until` holds, at `speed` times real time. */
  | {
      readonly type: "run"
      readonly id?: string
      readonly until: Expression
      /** What must be true at the end of the run for the text after it to be true. */
      readonly expect?: Expression
      readonly speed: number
      readonly blocks: readonly Block[]
    }
  /**
   * Shows an explanation. If `for` names a prediction, the step compares the learner's guess with the outcome. If it
   * names a goal, the step is shown once the goal is reached.
   */
  | { readonly type: "explain"; readonly for: string; readonly blocks: readonly Block[] }
  /** Highlights an element of the diagram while this step is being read. */
  | {
      readonly type: "spotlight"
      readonly on: Template
      readonly wish: SuggestedAction | undefined
      readonly blocks: readonly Block[]
    }
  /** A goal for the learner to reach, with increasingly specific hints. */
  | {
      readonly type: "check"
      readonly goal: string
      /** Set for a requirement. Consecutive requirements form a checklist, and are met in any order. */
      readonly title?: string
      readonly edit?: EditedObject
      readonly editedFile?: EditedFile
      readonly blocks: readonly Block[]
      readonly hints: readonly (readonly Block[])[]
    }
  | Attack
  | ExperimentStep
  /** Ends a page of a lab that has nothing to check. It waits until the learner continues. */
  | { readonly type: "read"; readonly id: string; readonly blocks: readonly Block[] }
  | { readonly type: "debrief"; readonly blocks: readonly Block[] }
)

/**
 * A button on a highlighted element: its label (`words`), and the kubectl command that it runs (`line`). Without a
 * command, the button opens the "Why?" explanation of an object, or the menu of a machine's component.
 */
export interface SuggestedAction {
  readonly words: string
  readonly line: Template | undefined
}

/**
 * Tests the learner's result in the open cluster. Starting it sets the mark `id`, on which the scenario's faults wait.
 * It is finished when all of its goals have passed.
 */
export interface Attack {
  readonly type: "attack"
  readonly id: string
  readonly speed: number
  /** The workloads that a figure compares afterwards. Each has a stream of requests of the same name. */
  readonly compares?: readonly string[]
  /** The rows of the report. */
  readonly goals: readonly { readonly id: string; readonly words: readonly Inline[] }[]
  readonly blocks: readonly Block[]
  readonly hints: readonly (readonly Block[])[]
}

/** Shows an experiment on the stage. It waits until a run meets the goals or, without any, until the learner continues. */
export interface ExperimentStep {
  readonly type: "experiment"
  readonly id: string
  readonly source: ExperimentSource
  readonly settings: readonly Setting[]
  /** Values that meet its goals. Undefined if it has no goals, and so is not a task. */
  readonly solution: SettingValues | undefined
  readonly blocks: readonly Block[]
  readonly hints: readonly (readonly Block[])[]
}

export interface Prediction {
  readonly type: "predict"
  readonly id: string
  readonly blocks: readonly Block[]
  /** The choices of a multiple-choice question. Empty if the answer is a number. */
  readonly choices: readonly {
    readonly id: string
    readonly words: readonly Inline[]
    readonly feedback?: readonly Block[]
  }[]
  /** Whether the choices are shown in the order in which they are written, instead of shuffled. */
  readonly isOrderFixed?: true
  /** The ids of the choices that stay below the shuffled ones, such as "None of the above". */
  readonly last?: readonly string[]
  /** The unit of a numeric answer: "seconds", "Pods". */
  readonly unit: string
  /** The correct answer: a choice's id, or an expression that is evaluated when the prediction is explained. */
  readonly truth: string | Value
}

/** A question about a cluster that the learner has not seen. It is no step, and earns no point. */
export interface Case {
  readonly question: Prediction
  /** The experiment that produces the evidence. Its rows, if it names any, are drawn. */
  readonly source: ExperimentSource
  /** They run when the experiment has ended, and are shown with their output. */
  readonly commands: readonly string[]
  /** A part of that output on which the answer depends. */
  readonly prints: string
  /** Set if the learner judges a change. The evidence is then its consequence, and is shown after the answer. */
  readonly review?: Review
}

/** The id of the choice that approves a review's change. The page words it, and shows it last. */
export const approval = "approve"

export interface Lesson {
  readonly id: string
  readonly title: string
  /** Set if this is the archived text of an earlier release, on which the learner began. */
  readonly release?: string
  /** The lesson's language, if it states one. */
  readonly language?: string
  /** In a translation, the `setupId` of the original, whose cluster differs only in its messages. */
  readonly originalSetup?: string
  /** Set if the lesson leaves its cluster profile to the release that reads it. */
  readonly namesNoProfile?: true
  /** The prerequisite lessons. */
  readonly needs: readonly string[]
  readonly minutes: number
  /** One sentence for the course page. */
  readonly summary?: string | undefined
  /** The exam competencies that it practises, such as "K1.1". */
  readonly exam?: readonly string[] | undefined
  /** The diagram view that it starts with. */
  readonly view?: DiagramView | undefined
  /** What the diagram draws at the start. */
  readonly diagram?: Direction | undefined
  readonly panels?: Readonly<Record<string, Panel>> | undefined
  readonly cluster: JsonObject
  /** The diagram elements to highlight; the rest is dimmed. */
  readonly focus: readonly string[]
  /** How faithful the simulation is, by subject. */
  readonly fidelity: Readonly<Record<string, Fidelity>>
  /** The ids of the predictions that are asked again days later. */
  readonly recap: readonly string[]
  /** The ids of the tasks of the task bank that review it. They take the place of `recap`. */
  readonly review?: readonly string[] | undefined
  readonly steps: readonly Step[]
  /** The first one ends the lesson, and the others come up for review. */
  readonly cases?: readonly Case[]
  /**
   * The script that the scenario runner executes in the lesson's cluster: the lesson's goals, its initial manifests and
   * any timeline of faults.
   */
  readonly script: WrittenScript
  /** Set if it was read from a Killercoda or Katacoda folder. */
  readonly lab?: Lab
}

export interface Lab {
  /** The machine on which the learner works. */
  readonly host: string
  /** Whether its first page is an introduction, which the steps' numbers leave out. */
  readonly hasIntro: boolean
  /** What it needs and Orrery lacks, as far as its files show. */
  readonly gaps: readonly Problem[]
}

/** A lesson's entry in the course list. */
export interface LessonTitle extends Pick<
  Lesson,
  "id" | "title" | "minutes" | "needs" | "summary" | "exam" | "review" | "language"
> {
  /** Its folder: "30-silent-node". */
  readonly folder: string
  /** The files of its `start/` folder, if the front matter lists them. */
  readonly start?: readonly string[] | undefined
  /** Whether the site also has its text from earlier releases. */
  readonly isArchived?: true
  readonly translations?:
    | readonly { readonly language: string; readonly title: string; readonly summary?: string }[]
    | undefined
}

export interface Course {
  readonly title: string
  /** Whether its lessons are projects, which are listed apart from the tracks. */
  readonly projects?: boolean | undefined
  readonly lessons: readonly LessonTitle[]
}

/** A way through the course towards a goal. The page adds the lessons of its exam, and all prerequisites. */
export interface LearningPath {
  readonly id: string
  readonly title: string
  readonly summary?: string | undefined
  readonly default?: boolean | undefined
  /** An exam such as "CKA". */
  readonly exam?: string | undefined
  /** Lesson ids. */
  readonly lessons: readonly string[]
}

/** An entry in the course list for a drill, which is a standalone troubleshooting scenario. */
export interface DrillTitle {
  /** `path` is the scenario file's path in the course directory, and `file` is the last part of that path. */
  readonly path: string
  readonly file: string
  readonly name: string
  readonly title: string
  readonly description: string
  /** The estimated time to solve it; 0 if the scenario gives no estimate. */
  readonly minutes: number
  /** From 1 to 3, if the scenario states it. */
  readonly difficulty?: number
  /** The number of tasks. A scenario that has some is listed as a practice exam. */
  readonly tasks?: number
  /** Whether it runs in exam mode. */
  readonly isExam?: true
}

/** How an assignment counts in its course. */
export interface Terms {
  /** Its weight in the total; 1 by default. */
  readonly weight?: number | undefined
  /** "2027-03-05", "2027-03-05T17:00" or "2027-03-05T17:00+01:00". */
  readonly due?: string | undefined
  /** The remaining terms are not for lessons. This is the number of attempts; unlimited by default. */
  readonly attempts?: number | undefined
  readonly counts?: "best" | "first" | "last" | undefined
  readonly debrief?: "after-run" | "after-last-attempt" | "after-due" | "never" | undefined
  /** What a run is that starts after the student has seen the answer; practice by default. */
  readonly afterAnswer?: "practice" | "counts" | undefined
}

interface AssignmentBase extends Terms {
  /** Unique in its course. */
  readonly id: string
  readonly title: string
  /** The estimated time, or an exam's time limit; 0 if unknown. */
  readonly minutes: number
}

export interface LessonAssignment extends AssignmentBase {
  readonly kind: "lesson"
  /** The id under which progress is saved. */
  readonly name: string
  /** The key of its bundle. */
  readonly key: string
}

/** A drill or exam that is written in a file. */
export interface ScenarioAssignment extends AssignmentBase {
  readonly kind: "drill" | "exam"
  /** The scenario's name, under which its result is saved. */
  readonly name: string
  /** The key of its bundle, and the scenario file in it. */
  readonly key: string
  readonly file: string
  /** The course's seed. */
  readonly seed: number
}

export interface IncidentAssignment extends AssignmentBase {
  readonly kind: "incident"
  readonly seed: number
  readonly pool: IncidentPool
}

/** An exam from the task bank. Its scenario has the assignment's id as its name. */
export interface DrawnExamAssignment extends AssignmentBase {
  readonly kind: "exam"
  readonly seed: number
  readonly pool: ExamPool
}

/** One thing that a course asks of a student. One with a `pool` is generated for each student. */
export type Assignment = LessonAssignment | ScenarioAssignment | IncidentAssignment | DrawnExamAssignment

export interface Week {
  readonly title: string
  readonly summary?: string | undefined
  readonly assignments: readonly Assignment[]
}

/** The plan of a course whose index lists `items`. */
export interface Syllabus {
  readonly id?: string | undefined
  /** The earlier versions that count as the students saw them: "ASSIGNMENT@VERSION", or "ASSIGNMENT" for all. */
  readonly accept?: readonly string[] | undefined
  readonly title?: string | undefined
  readonly weeks: readonly Week[]
}

/** The courses and drills that the course page lists. */
export interface Catalog {
  readonly courses: readonly Course[]
  readonly paths?: readonly LearningPath[] | undefined
  readonly drills: readonly DrillTitle[]
  readonly syllabus?: Syllabus | undefined
}

/** The lessons and drills found in a directory. */
export interface Library extends Catalog {
  /** The fields of `index.yaml` that tell the course from others on the same host. */
  readonly identity?: {
    readonly id: string | undefined
    readonly title: string | undefined
    readonly seed: number | undefined
  }
  /** Whether its site includes the built-in answers. */
  readonly hasAnswers?: boolean | undefined
  /** The files of each lesson by its `folder`, and of each drill by its `path`. */
  readonly bundles: Readonly<Record<string, Files>>
  /** Paths that are referred to but absent. */
  readonly missing: readonly string[]
  /** Absent paths that a lab refers to, and can open without. */
  readonly optional?: readonly string[]
  /** The scenario files that a syllabus omits, and that are therefore not published. */
  readonly unlisted?: readonly string[]
  /** The course's `messages.LANGUAGE.yaml` files. Only the command line reads them. */
  readonly messageFiles?: readonly MessagesRead[]
  /** Errors in `index.yaml`. */
  readonly problems: readonly Problem[]
  /** Probable mistakes in `index.yaml`. Only the command line shows them, because students open courses in the page. */
  readonly warnings?: readonly Problem[]
}

export interface MessagesRead {
  /** Without the entries that have problems, so that their original is shown. */
  readonly messages: SiteMessages
  readonly problems: readonly string[]
  /** One for each unknown key, which may be misspelled or from an earlier release. They fail no check. */
  readonly warnings: readonly string[]
  readonly summary: string
}

/** A site's texts in one language, apart from its lessons. */
export interface SiteMessages {
  readonly language: string
  /** The titles and summaries of `index.yaml`, by their original text. */
  readonly course: Readonly<Record<string, string>>
  /** By their key in the message catalogue. */
  readonly interface: Readonly<Record<string, string>>
}

export type Fidelity = "real" | "simplified" | "not simulated"

/** An error in a lesson file, with its location. */
export interface Problem {
  readonly file: string
  /** Starts at 1. */
  readonly line: number
  /** A field path such as "goal.within"; "" if the error is not in a field. */
  readonly field: string
  readonly message: string
}
