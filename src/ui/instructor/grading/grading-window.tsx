import { useEffect, useRef, type ReactNode } from "react"
import { useStore } from "zustand"
import { classCsv, classJson } from "../../../worker/grading/sheets/class-report.ts"
import { forSpreadsheet } from "../../../worker/grading/sheets/csv.ts"
import { isSubmission } from "../../../worker/grading/sheets/unpack.ts"
import { asShown, sheetCsv, sheetJson } from "../../../worker/grading/sheets/result-sheet.ts"
import { drillsIn, loadLibrary, useLibrary } from "../../learning/course/library.ts"
import { droppedFiles } from "../../tools/editor/files/import.ts"
import { downloadText } from "../../platform/download.ts"
import { titleIn } from "../../learning/scenario/scenario-store.ts"
import { useText } from "../../widgets/text.ts"
import { Window } from "../../widgets/window.tsx"
import { addFiles, chooseCourse, chooseScenario, clearSheet, grading } from "./actions.ts"
import { ClassSheetView } from "./class-sheet.tsx"
import { GradeTable } from "./grade-table.tsx"
import { FileInput } from "../../widgets/file-input.tsx"
import { Button, ButtonRow } from "../../widgets/button.tsx"
import { ConfirmButton } from "../../widgets/confirm-button.tsx"
import { openGrading } from "../../navigation/links.ts"
import { closeGrading, viewedRun } from "./viewed-run.ts"

/** The class sheet, or the way back to it. */
export function GradingWindow({ isOpen }: { readonly isOpen: boolean }): ReactNode {
  const t = useText()
  const viewing = useStore(viewedRun) ?? ""
  const { scenario, scenarioFile, problems, submissions, progress, grades, sheet } = useStore(grading)
  if (!isOpen)
    return (
      <div className="fixed right-3 bottom-14 z-40 grid max-w-72 gap-1.5 rounded-card border border-line bg-surface p-2 shadow-lg">
        {viewing !== "" && <p className="truncate text-small">{t("grading>viewing", { name: viewing })}</p>}
        <Button variant="primary" onClick={openGrading}>
          {t("grading>back")}
        </Button>
      </div>
    )
  const count = submissions.filter(isSubmission).length
  const against = scenario
    ? t("grading>scenario", { title: titleIn(scenario) })
    : t(scenarioFile === undefined ? "grading>wholeCourse" : "grading>noScenario")
  const report =
    scenario && grades.length > 0
      ? { name: `${scenario.name}-grades`, csv: () => sheetCsv(grades), json: () => sheetJson(scenario.name, grades) }
      : sheet && { name: "class-sheet", csv: () => classCsv(sheet), json: () => classJson(sheet) }
  return (
    <Window
      title={t("classSheet>title")}
      {...(!sheet && { about: t("grading>about") })}
      className={`flex flex-col gap-2 overflow-y-auto ${sheet ? "h-dvh w-[min(1600px,calc(100vw-24px))]" : "w-[min(1040px,calc(100vw-24px))]"}`}
      testId="grading"
      close={closeGrading}
    >
      <Sources isCompact={sheet !== undefined}>
        <output className="font-medium">
          {against}
          {" · "}
          {progress ? t("grading>progress", progress) : t(scenario ? "grading>files" : "classSheet>files", { count })}
        </output>
      </Sources>
      {progress && (
        <progress
          aria-label={t("classSheet>title")}
          className="h-1.5 w-full"
          value={progress.done}
          max={progress.total}
        />
      )}
      {problems.length > 0 && (
        <p role="alert" className="whitespace-pre-line text-failed">
          {problems.join("\n")}
        </p>
      )}
      {grades.length > 0 && <GradeTable grades={grades.map(asShown)} />}
      {sheet && <ClassSheetView sheet={sheet} />}
      <ButtonRow>
        {report && !progress && (
          <>
            <Button
              variant="primary"
              onClick={() => downloadText(`${report.name}.csv`, forSpreadsheet(report.csv()), "text/csv")}
            >
              {t("grading>csv")}
            </Button>
            <Button onClick={() => downloadText(`${report.name}.json`, report.json(), "application/json")}>
              {t("grading>json")}
            </Button>
          </>
        )}
        <ConfirmButton className="ml-auto" question={t("grading>confirmClear")} onConfirm={clearSheet}>
          {t("grading>clear")}
        </ConfirmButton>
        <Button onClick={closeGrading}>{t("grading>close")}</Button>
      </ButtonRow>
    </Window>
  )
}

/** Takes files that are dropped anywhere, before the sandbox can open them. Returns the cleanup. */
function captureDrops(): () => void {
  const listening = new AbortController()
  const capture = (event: DragEvent): void => {
    event.preventDefault()
    event.stopPropagation()
    if (event.type === "drop" && event.dataTransfer) addFiles(droppedFiles(event.dataTransfer.items))
  }
  for (const type of ["dragover", "drop"] as const)
    addEventListener(type, capture, { capture: true, signal: listening.signal })
  return () => listening.abort()
}

/** The controls that add files and choose what to grade against, with the status in `children`. */
function Sources({ isCompact, children }: { readonly isCompact: boolean; readonly children: ReactNode }): ReactNode {
  const t = useText()
  const field = useRef<HTMLInputElement>(null)
  const choose = (isFolder: boolean): void => {
    field.current?.toggleAttribute("webkitdirectory", isFolder)
    field.current?.click()
  }
  const drills = drillsIn(useLibrary())
  const scenarioFile = useStore(grading, (state) => state.scenarioFile)
  const chosen = drills.find(({ file }) => file === scenarioFile)?.path ?? scenarioFile ?? ""
  useEffect(() => void loadLibrary(), [])
  useEffect(captureDrops, [])
  return (
    <div className={isCompact ? "flex flex-row-reverse flex-wrap items-center justify-between gap-2" : "grid gap-3"}>
      <div
        className={
          isCompact ? "" : "grid justify-items-center gap-2 rounded-lg border border-dashed border-line-strong p-4"
        }
      >
        {!isCompact && <p className="max-w-2xl text-center">{t("grading>drop")}</p>}
        <ButtonRow>
          <Button variant="secondary" onClick={() => choose(false)}>
            {t("grading>choose")}
          </Button>
          <Button variant="secondary" onClick={() => choose(true)}>
            {t("grading>chooseFolder")}
          </Button>
          <select
            aria-label={t("grading>against")}
            className="h-7 w-44 rounded-card border border-line bg-surface px-1 text-small text-muted"
            value={chosen}
            onChange={({ currentTarget }) => {
              const drill = drills.find(({ path }) => path === currentTarget.value)
              if (drill) chooseScenario(drill)
              else chooseCourse()
            }}
          >
            <option value="">{t("grading>wholeCourse")}</option>
            {chosen !== "" && !drills.some(({ path }) => path === chosen) && <option translate="no">{chosen}</option>}
            {drills.map(({ path, title }) => (
              <option key={path} value={path}>
                {title}
              </option>
            ))}
          </select>
        </ButtonRow>
        <FileInput
          ref={field}
          multiple
          onFiles={(files) => addFiles(files.map((file) => ({ name: file.webkitRelativePath || file.name, file })))}
        />
      </div>
      {children}
    </div>
  )
}
