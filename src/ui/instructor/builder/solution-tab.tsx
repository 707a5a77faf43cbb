import { Circle } from "lucide-react"
import { useRef, type ReactNode } from "react"
import { flushSync } from "react-dom"
import { text, textAt } from "../../../core/base/json-path.ts"
import { DurationField } from "../../widgets/form-fields.tsx"
import { CommandField, commandOf } from "./action-fields.tsx"
import { t } from "./builder-text.ts"
import { obstacleOf, type ModelProps } from "./model.ts"
import { AddButton, RemoveButton, Section } from "./parts.tsx"
import { recordSolution } from "./runs.ts"
import { durationText, editFile, itemsOf, namesOf, objectOf, secondsOf, under, uniqueName } from "./spec.ts"
import type { Edit } from "./yaml-edit.ts"
import { Button, ButtonRow } from "../../widgets/button.tsx"

/** The end of a Deployment's Pod's name. Generated parts have no vowels. */
const generatedName = /-[b-df-hj-np-tv-xz2-9]{6,10}-[b-df-hj-np-tv-xz2-9]{5}\b/

const edit = (...edits: readonly Edit[]): void => editFile("solution", under(["timeline"], edits))

export function SolutionTab({ model }: ModelProps): ReactNode {
  const { solution, spec, valid, isPending } = model
  const lastCommand = useRef<HTMLDivElement>(null)
  const add = (): void => {
    const steps = [...itemsOf(spec, "timeline"), ...solution]
    // With a past, a solution's times count from the opening.
    const earlier = "past" in spec ? solution : steps
    const at = durationText(
      Math.max(0, ...earlier.map((step) => secondsOf(step["at"]) ?? 0)) + (solution.length === 0 ? 30 : 5),
    )
    flushSync(() =>
      edit([
        [solution.length],
        { name: uniqueName(`fix-${solution.length + 1}`, namesOf(steps)), at, do: { run: "kubectl " } },
      ]),
    )
    const field = lastCommand.current?.querySelector<HTMLInputElement>("textarea, input")
    field?.focus()
    field?.select()
  }
  return (
    <Section title={t("solution>title")} about={t("solution>about")}>
      {solution.map((step, i) => {
        const action = objectOf(step["do"])
        const [line, node] = [commandOf(action), textAt(action, "run", "node")]
        const label = t(node === "" ? "solution>command" : "solution>commandOn", { number: i + 1, node })
        const hint = generatedName.test(line ?? "")
          ? t("solution>podName")
          : textAt(action, "run", "stdin") === ""
            ? undefined
            : t("solution>hasInput")
        return (
          <fieldset key={i} aria-label={label} className="grid min-w-0 grid-cols-[88px_1fr_auto] gap-3">
            {"at" in step ? (
              <DurationField
                label={t("past" in spec ? "incident>afterOpening" : "solution>at")}
                value={step["at"]}
                onChange={(value) => edit([[i, "at"], value])}
              />
            ) : (
              <span />
            )}
            <div className="grid" ref={i === solution.length - 1 ? lastCommand : undefined}>
              {line === undefined ? (
                <p className="mt-6 text-small text-muted">
                  {t("solution>inYaml", { name: text(step["name"]), action: Object.keys(action)[0] ?? "fault" })}
                </p>
              ) : (
                <CommandField
                  label={label}
                  hint={hint}
                  action={action}
                  edit={(...edits) => edit(...under([i, "do"], edits))}
                />
              )}
            </div>
            <RemoveButton name={label} className="mt-5" onRemove={() => edit([[i], undefined])} />
          </fieldset>
        )
      })}
      <ButtonRow>
        <Button
          variant={solution.length === 0 ? "primary" : "quiet"}
          disabled={!valid || isPending}
          onClick={() => valid && recordSolution(valid)}
        >
          <Circle size={10} aria-hidden="true" className="fill-current" />
          {t(solution.length === 0 ? "solution>record" : "solution>recordAgain")}
        </Button>
        <AddButton onClick={add}>{t("solution>add")}</AddButton>
        {!valid && !isPending && <p className="text-small text-muted">{t(obstacleOf(model))}</p>}
      </ButtonRow>
    </Section>
  )
}
