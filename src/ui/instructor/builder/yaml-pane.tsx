// The draft's files as text, and their errors.
import { CircleCheck, Info } from "lucide-react"
import { useEffect, useMemo, useRef, type ReactNode } from "react"
import { CodeField, SeverityIcon, showLine } from "../../tools/editor/code-field.tsx"
import { t } from "./builder-text.ts"
import { changeDraft } from "./draft-store.ts"
import { obstacleOf, type ModelProps } from "./model.ts"
import { useTab, useView, showDraftFile, showPosition } from "./view-store.ts"
import { linesAt, type Path } from "./yaml-edit.ts"
import { listOf } from "./spec.ts"
import { manifestOf } from "./inventory.ts"
import { withManifestText } from "./figure/sliders.ts"

const fileLabel = (file: string): string => (file === "scenario" || file === "solution" ? t(`yaml>${file}`) : file)

/** The path of the step or goal whose form is open, or else of the last change, as JSON. */
function useShownPath(): string {
  const tab = useTab()
  const { step, goal, edited = [], file } = useView((view) => view)
  if (file === "scenario" && tab === "faults" && step !== undefined) return JSON.stringify(["spec", "timeline", step])
  if (file === "scenario" && tab === "goals" && goal !== undefined) return JSON.stringify(["spec", "goals", goal])
  return JSON.stringify(edited)
}

export function YamlPane({ model }: ModelProps): ReactNode {
  const { draft, problems } = model
  const { file: requested, cursor } = useView((view) => view)
  // A pasted scenario names manifests that have yet to be pasted.
  const named = listOf(model.spec["manifests"]).filter(
    (each): each is string => typeof each === "string" && !each.includes("{{"),
  )
  const solution = model.isExperiment && draft.solution === "" ? [] : ["solution"]
  const files = [...new Set(["scenario", ...Object.keys(draft.manifests), ...named, ...solution])]
  const file = files.includes(requested) ? requested : "scenario"
  const text = file === "scenario" || file === "solution" ? draft[file] : manifestOf(file, draft.manifests).text
  const field = useRef<HTMLTextAreaElement>(null)
  const path = useShownPath()
  const lines = useMemo(() => (path !== "[]" ? linesAt(text, JSON.parse(path) as Path) : undefined), [path, text])
  useEffect(() => {
    if (cursor) showLine(field.current, cursor.line, cursor.column)
  }, [cursor])
  // While a draft is being inspected, the problems are those of the draft before, which may have had no goal.
  const errors =
    model.isPending || obstacleOf(model) === "yaml>needsGoal"
      ? problems.filter((problem) => problem.path !== "spec.goals")
      : problems
  const rows = text.split("\n")
  const marks = errors
    .filter((problem) => problem.file === file)
    .map(({ line, column, message }) => ({
      line,
      column,
      endColumn: (rows[line - 1]?.length ?? column) + 1,
      message,
      severity: "error" as const,
    }))
  const write = (value: string): void =>
    changeDraft(
      file === "scenario" || file === "solution" ? { [file]: value } : withManifestText(draft, file, value),
      `text ${file}`,
    )
  return (
    <aside
      aria-label={t("yaml>files")}
      className="flex min-h-0 flex-col border-line max-[899px]:h-2/5 one-pane:h-56! max-[899px]:border-t min-[900px]:w-[clamp(320px,34%,640px)] min-[900px]:border-l"
    >
      <div className="flex max-h-24 shrink-0 flex-wrap overflow-y-auto border-b border-line bg-surface px-1 text-small">
        {files.map((each) => (
          <button
            key={each}
            type="button"
            aria-pressed={each === file}
            className="flex h-8 shrink-0 items-center gap-1.5 border-b-2 border-surface px-2.5 text-muted -outline-offset-2 hover:text-text aria-pressed:border-accent aria-pressed:text-text"
            onClick={() => showDraftFile(each)}
          >
            {fileLabel(each)}
            {errors.some((problem) => problem.file === each) && <SeverityIcon severity="error" />}
          </button>
        ))}
      </div>
      <div className="min-h-0 flex-1">
        <CodeField
          key={file}
          ref={field}
          text={text}
          marks={marks}
          lines={lines}
          label={t("yaml>label", { file: fileLabel(file) })}
          placeholder={t(file === "solution" ? "yaml>noSolution" : "yaml>noManifest")}
          describedBy="builder-problems"
          onChange={write}
        />
      </div>
      <div
        id="builder-problems"
        aria-live="polite"
        className="max-h-32 min-h-7 shrink-0 overflow-y-auto border-t border-line bg-surface px-2.5 py-1.5 text-small"
      >
        {(errors.length > 0 ? errors : (model.valid?.warnings ?? [])).map(
          ({ file: at, line, column, path: field, message }, i) => (
            <button
              key={i}
              type="button"
              className="flex w-full gap-1.5 py-px text-left wrap-anywhere hover:underline [&>svg]:mt-0.5"
              onClick={() => showPosition(at, { line, column })}
            >
              <SeverityIcon severity={errors.length > 0 ? "error" : "warning"} />
              <span>
                <span className="text-muted">{t("yaml>line", { file: fileLabel(at), line })}:</span>{" "}
                {field.replace(/^spec\./, "")} {message}
              </span>
            </button>
          ),
        )}
        {errors.length === 0 && (model.valid || problems.length > 0) && (
          <p className="flex items-center gap-1.5 text-muted">
            {model.valid ? (
              <CircleCheck size={13} aria-hidden="true" className="text-ready" />
            ) : (
              <Info size={13} aria-hidden="true" />
            )}
            {t(model.valid ? "yaml>valid" : "yaml>needsGoal")}
          </p>
        )}
      </div>
    </aside>
  )
}
