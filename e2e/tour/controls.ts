// All that the tour knows about the page. It acts only through a learner's controls, and never finds one by its text,
// which may be translated.
import { setTimeout as delay } from "node:timers/promises"
import { expect } from "@playwright/test"
import type { Locator, Page } from "playwright"
import type { Action } from "../../src/teaching/lessons/check/actions.ts"
import type { ExperimentStep, Lesson, Prediction } from "../../src/teaching/lessons/contract.ts"
import type { Progress } from "../../src/teaching/lessons/progress.ts"
import { flushFocusChanges, press } from "../support/keyboard.ts"
import { copyAll, focusText, makeChange, paste } from "../support/object-editor.ts"
import { chooseAction, pressIfOffered } from "../support/page.ts"
import { timeout } from "../support/timeout.ts"
import { observeClock, readClock } from "./clock.ts"
import { codeIn } from "../../src/teaching/lessons/code-blocks.ts"

/** What measure.ts looks for. */
export const selectors = {
  lesson: "[data-region=task]",
  taskStatement: "[data-task] :is(p, li > button)",
  taskControl: "[data-task-actions] :is(button, a, output:not(:empty)), [data-testid=standing], [data-testid=outcome]",
  // The tables in a case's output scroll sideways on a phone.
  code: "pre:not([data-testid=excerpt], [data-testid=case-evidence] pre), code, textarea, .view-line > span",
  /** Long YAML scrolls by itself, so that it opens at the lines that matter. */
  excerpt: "[data-testid=excerpt], [data-testid=object-editor], [data-testid=manifest]",
  message: "[data-testid=message]:not([data-source=waiting])",
  editor: "[data-editor]:not([data-region=task] *)",
  editorText: "[data-testid=monaco], [data-testid=plain-editor]",
  editorPart: "[data-testid=apply], .error-tint",
  stage: "[data-region=stage]",
  site: "[data-testid=browser]",
  emptyFigure: "[data-region=stage] [data-testid=experiment]:not(:has([data-testid=run-chart], [data-testid=scene]))",
  sitePage: "[data-testid=browser-page]",
  /** The step's task or question, and the text that leads to it. */
  prose: "[data-here]:has([data-task]) :is(p, legend):not([data-task-result] *, [data-feedback] *, label *)",
  /** What is on the stage and is no picture. */
  stageWords: "[data-editor], [data-caption], [data-testid=browser]",
  diagram: "[data-testid=diagram-view]",
  panel: "[data-testid=panel-of-lesson]",
  card: ".react-flow__node",
  namedCard: "[data-named]",
  missingCardsAttribute: "data-missing",
  terminalRow: ".xterm-rows > div",
  failedRegion: "[data-testid=region-error]",
  control: "button, a[href], input, select, textarea, summary, [role=button], [role=tab], [role=slider]",
}

const codeBlock =
  "[data-testid=staged-editor], [data-testid=manifest], div:has(> pre):not([data-testid=manifest] *, [data-testid=object-editor] *)"

export class Controls {
  readonly #page: Page
  readonly #lesson: Lesson

  constructor(page: Page, lesson: Lesson) {
    this.#page = page
    this.#lesson = lesson
  }

  async open(isFirstVisit: boolean): Promise<void> {
    await observeClock(this.#page)
    await this.#page.goto(isFirstVisit ? "./" : `./?lesson=${this.#lesson.id}`)
    await this.#page
      .locator("[data-task-actions] fieldset button:enabled")
      .first()
      .waitFor({ timeout: timeout(90) })
    await this.#page.locator(selectors.diagram).waitFor({ state: "attached" })
    const loading = `${selectors.diagram}[data-view=metrics]:not(:has(button)), ${selectors.panel}[aria-busy=true]`
    await this.#page.locator(loading).first().waitFor({ state: "detached" })
  }

  /** Whether the page asks the lesson's case. If so, this waits for its evidence. */
  async asksCase(): Promise<boolean> {
    if ((await this.#page.locator("[data-case]").count()) === 0) return false
    await this.#control("case-evidence").waitFor()
    return true
  }

  async leaveCase(): Promise<void> {
    await this.#control("continue").click()
    await this.#control("earned").waitFor()
  }

  /** Presses Continue, unless the page shows this step already. Returns whether it did. */
  async continueTowards(step: number): Promise<boolean> {
    const target = step < this.#lesson.steps.length ? this.#step(step) : this.#control("earned")
    await target.or(this.#control("continue")).first().waitFor({ state: "attached" })
    if ((await target.count()) > 0) return false
    await this.#control("continue").click()
    return true
  }

  /** Whether a finished step stays on screen. */
  async waitsForContinue(): Promise<boolean> {
    await flushFocusChanges(this.#page)
    return this.#control("continue").isVisible()
  }

  async predict({ choices }: Prediction, answer: string): Promise<void> {
    if (choices.length > 0) await this.#control(`choice-${answer}`).check()
    else await this.#control("number").fill(answer)
    await this.#control("guess").click()
  }

  pressSuggestedAction(): Promise<void> {
    return this.#control("lesson-action").click()
  }

  rewind(mark: string): Promise<void> {
    return this.#control(`rewind-${mark}`).or(this.#control("try-again")).last().click()
  }

  async actOnMachine({ host, process, action }: Extract<Action, { type: "machine" }>): Promise<void> {
    if (await this.#control("tab-diagram").isVisible()) await this.#control("tab-diagram").click()
    if (process === "") return chooseAction(this.#page, host, `host/${action}`)
    // A task of diagnosis leaves it to the learner to look at the control plane.
    if ((await this.#page.getByTestId(`card-${host}/${process}`).count()) === 0) {
      await this.#control("diagram-options").click()
      await this.#page.getByRole("menuitemcheckbox").first().click()
      await this.#page.keyboard.press("Escape")
    }
    return chooseAction(this.#page, `${host}/${process}`, `process/${action}`)
  }

  async openHints(step: number): Promise<void> {
    await this.#expand(step)
    const next = this.#step(step).or(this.#page.locator("[data-task-actions]")).getByTestId("take-hint")
    while (await next.isVisible()) await next.click()
  }

  /** Presses the button of a step's code block, and waits for the command that it runs. */
  async useCode(step: number, index: number, use: "run" | "apply" | "save"): Promise<void> {
    await this.#expand(step)
    const block = await this.#codeBlock(step, index)
    if (use === "run") {
      await block.getByTestId("insert").click()
      await this.#page.locator("[data-testid=terminal][data-ready=true]").waitFor()
      if (await this.#control("plain-line").isVisible()) await this.#control("plain-line").click()
      await press(this.#control("terminal"), "Enter")
    } else if (use === "apply") await block.getByTestId("apply").click()
    else await block.getByRole("textbox").press("Control+s")
    await flushFocusChanges(this.#page)
    const end = {
      // A phone may replace the terminal with the result.
      run: this.#page.locator("body:not(:has([data-testid=terminal]:not([data-mode=ready])))"),
      apply: block.locator("[data-testid=result][data-exit]").or(this.#control("continue")),
      save: block.getByLabel("Saved").or(this.#control("continue")),
    }[use]
    await this.#runUntil("the command ends", async () => (await end.count()) > 0)
  }

  /** Makes the change that a step's code block shows in the task's editor, and applies it. */
  async applyChange(step: number, index: number): Promise<void> {
    await this.#expand(step)
    const task = this.#lesson.steps[step]
    const editor = this.#control("object-editor")
    const change = await (await this.#codeBlock(step, index)).locator("pre").textContent()
    await this.#step(step).getByTestId("staged-editor").getByRole("button").click()
    await this.#runUntil("the object exists", () => editor.isVisible())
    await makeChange(editor, (task?.type === "check" && task.edit?.at) || [], change ?? "")
    await editor.getByTestId("apply").click()
    await flushFocusChanges(this.#page)
    // The editor goes when the task passes.
    const withoutResult = editor.filter({ hasNot: this.#page.getByTestId("result") })
    await this.#runUntil("the change is applied", async () => (await withoutResult.count()) === 0)
  }

  /** Makes a mistake that leaves the cluster as it is, presses Check, calls `look`, and undoes the mistake. */
  async makeMistake(isTimed: boolean, look: (tool: "editor" | "terminal" | undefined) => Promise<void>): Promise<void> {
    if (!(await this.#control("check").first().isVisible())) return
    const editor = this.#page.locator(selectors.editor)
    const text = (await editor.getByTestId("apply").isVisible()) ? await copyAll(editor) : undefined
    const isManifest = text !== undefined && (text.trim() === "" || /^metadata:/m.test(text))
    const terminal = this.#control("terminal")
    // Any action would start the clock of a timed task.
    const canType = !isTimed && (await terminal.and(this.#page.locator("[data-mode=ready]")).isVisible())
    const tool = isManifest ? "editor" : canType ? "terminal" : undefined
    const replaceText = async (next: string): Promise<void> => {
      await focusText(editor)
      await press(editor, "ControlOrMeta+a", "Delete")
      await paste(editor, next)
    }
    if (isManifest) {
      await replaceText((text.trim() || "apiVersion: v1\nkind: Pod").replace(/\n*(?=\n---|$)/, "\n name: misplaced"))
      // A machine takes any text, so saving it there would change the cluster.
      const apply = editor.getByTestId("apply").filter({ hasText: "Apply" })
      if (!isTimed) await pressIfOffered(apply)
    } else if (canType) {
      await this.#control("plain-line").or(terminal.locator(".xterm")).last().click()
      await this.#page.keyboard.type("kubectl gett pods\n")
    }
    await pressIfOffered(this.#control("check").first())
    await look(tool)
    if (isManifest && !(await pressIfOffered(editor.getByTestId("reset-manifest")))) await replaceText(text)
  }

  async now(): Promise<number> {
    return (await readClock(this.#page)).now
  }

  runTo(time: number): Promise<void> {
    return this.#runUntil("time passes", async () => (await this.now()) >= time)
  }

  /** Lets a run, task, attack or experiment finish. */
  async runUntilDone(step: number): Promise<void> {
    const current = this.#lesson.steps[step]
    const type = current?.type
    if (current?.type === "experiment") await this.#solve(current)
    if (type === "run") await this.#control("ahead").click()
    if (type === "attack") await this.#control("start-attack").click()
    const isDone = async (): Promise<boolean> => {
      const stored = await this.#page.evaluate(() => localStorage.getItem("orrery.progress.v2") ?? "")
      return (JSON.parse(stored) as Progress).journeys[this.#lesson.id]?.walk.past[step] === "done"
    }
    // A run and an attack set their own pace, which Play would cancel.
    await this.#runUntil("the step is done", isDone, type === "check")
  }

  /** Runs the simulation as fast as the step's buttons allow, and then at normal speed again. */
  async #runUntil(what: string, holds: () => Promise<boolean>, setsPace = true): Promise<void> {
    const deadline = Date.now() + timeout(90)
    let hasSpedUp = false
    for (let polls = 1; !(await holds()); polls++) {
      if (Date.now() > deadline) throw new Error(`Timed out waiting until ${what}`)
      // The page needs some time to show the effect of a paste, press, and most commands need none.
      if (setsPace && polls % 4 === 0) {
        await pressIfOffered(this.#control("following").getByTestId("run-on"))
        const { playing, skipping, speed } = await readClock(this.#page)
        if (!playing && !skipping) await pressIfOffered(this.#control("play"))
        else if (speed <= 1) hasSpedUp = await pressIfOffered(this.#control("decide"))
      }
      await delay(100)
    }
    if (hasSpedUp && (await readClock(this.#page)).speed > 1) await pressIfOffered(this.#control("decide"))
  }

  async #solve({ settings, solution }: ExperimentStep): Promise<void> {
    const figure = this.#control("experiment")
    // A figure with a scene need not have a chart.
    const pictures = figure.getByTestId("run-chart").or(figure.getByTestId("scene"))
    await pictures.first().waitFor({ timeout: timeout(90) })
    for (const part of [figure.getByTestId("finding"), ...(await pictures.all())])
      await expect(part).toBeInViewport({ ratio: 0.99 })
    if (!solution) return this.#control("finish-experiment").click()
    for (const [index, { name, control, values, initial }] of settings.entries()) {
      const field = figure.locator("input[type=range], [role=radiogroup]").nth(index)
      const value = solution[name] ?? initial
      if (control === "slider") await field.fill(String(value))
      else await field.getByRole("radio").nth(values.indexOf(value)).check()
    }
  }

  /** A step's code block, or the editor on the stage that has it. */
  async #codeBlock(step: number, index: number): Promise<Locator> {
    const task = this.#lesson.steps[step]
    // The button of a live object's editor comes between the task's blocks and those of its hints.
    const followsObject =
      task?.type === "check" && (task.edit ?? task.editedFile) !== undefined && index >= codeIn(task.blocks).length
    const block = this.#step(step)
      .locator(codeBlock)
      .nth(index + Number(followsObject))
    if ((await block.getAttribute("data-testid")) !== "staged-editor") return block
    await block.getByRole("button").click()
    return this.#control("task-editor")
  }

  async #expand(step: number): Promise<void> {
    const collapsedRequirement = this.#step(step).locator("> [aria-expanded=false]")
    if (await collapsedRequirement.isVisible()) await collapsedRequirement.click()
  }

  #step(index: number): Locator {
    const step = this.#lesson.steps[index]
    if (step?.type === "check" && step.title !== undefined) return this.#control(`requirement-${step.goal}`)
    return this.#page.locator(`[data-step-index="${index}"]`)
  }

  #control(testId: string): Locator {
    return this.#page.getByTestId(testId).filter({ visible: true })
  }
}
