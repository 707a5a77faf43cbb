import { Globe, PenLine } from "lucide-react"
import { useState, type ReactNode } from "react"
import type { ExamView } from "../../worker/protocol/grading.ts"
import { BrowserTab } from "../browser/index.tsx"
import { EventLines } from "../dock/event-lines.tsx"
import { Editor } from "../dock/editor-pane.tsx"
import { focusEditor } from "../editor/reveal.ts"
import { useWorld } from "../engine/world.ts"
import { useSavedClusters } from "../saved-clusters/state.ts"
import { SavedClusterNotice, OpeningProgress } from "../saved-work/notice.tsx"
import { Dialogs } from "./dialogs.tsx"
import { Failure, Refusal } from "./failure.tsx"
import { Clock, Title } from "./header.tsx"
import { showTab, useSettings } from "../state/settings.ts"
import { openNodeShell } from "../engine/terminal-tabs.ts"
import { Terminal } from "../dock/terminal-pane.tsx"
import { useText } from "../text.ts"
import { Timeline } from "../timeline/timeline.tsx"
import { Tips } from "../widgets/tips.tsx"
import { ExamPane } from "../exam/exam-pane.tsx"
import { Button } from "../widgets/button.tsx"

/** The task, the terminal and, on request, the editor and the browser: side by side, or stacked on a narrow screen. */
export function ExamLayout({ exam }: { readonly exam: ExamView }): ReactNode {
  const t = useText()
  const isMaximized = useSettings(({ editorMaximized }) => editorMaximized)
  const paneWidth = useWorld(({ scenarioRun }) => (scenarioRun?.taskList ? "md:w-80 xl:w-96" : "md:w-72"))
  // A command typed during the replay would start a branch without the later work.
  const isReplaying = useSavedClusters(({ until }) => until !== undefined)
  const [isEditorPinned, setEditorPinned] = useState(false)
  // Commands such as vi and kubectl edit show the editor until they end.
  const showsEditor = useSettings(({ sheet }) => sheet === "editor") || isEditorPinned
  const showsBrowser = useSettings(({ sheet }) => sheet === "browser")
  const toggleEditor = (): void => {
    setEditorPinned(!showsEditor)
    if (showsEditor) showTab("terminal")
    else focusEditor()
  }
  return (
    <div className="flex h-full flex-col bg-surface" data-testid="exam-layout">
      <header className="flex h-10 shrink-0 items-center gap-3 border-b border-line px-3">
        <Title />
        <div className="shrink-0 max-xl:hidden">
          <Clock />
        </div>
        <NodeShells />
        <Button
          icon={PenLine}
          variant={showsEditor ? "primary" : "secondary"}
          aria-pressed={showsEditor}
          className="shrink-0"
          onClick={toggleEditor}
        >
          {t("dock>editor")}
        </Button>
        <Button
          icon={Globe}
          variant={showsBrowser ? "primary" : "secondary"}
          aria-pressed={showsBrowser}
          className="shrink-0"
          onClick={() => showTab(showsBrowser ? "terminal" : "browser")}
        >
          {t("dock>browser")}
        </Button>
      </header>
      <SavedClusterNotice />
      <main className="relative flex min-h-0 flex-1 max-md:flex-col">
        <div className={`shrink-0 border-line max-md:h-2/5 max-md:border-b md:border-r ${paneWidth}`}>
          <ExamPane exam={exam} />
        </div>
        <div className={`flex min-h-0 min-w-0 flex-1 max-lg:flex-col ${isReplaying ? "invisible" : ""}`}>
          <div className="flex min-h-0 min-w-0 flex-3 flex-col">
            <div className="min-h-0 flex-1">
              <Terminal />
            </div>
            {exam.allowed.includes("narration") && (
              <div className="h-48 max-h-1/2 border-t border-line">
                <EventLines />
              </div>
            )}
          </div>
          {showsBrowser && (
            <div className="min-h-0 min-w-0 flex-6 border-line max-lg:border-t lg:flex-3 lg:border-l">
              <BrowserTab />
            </div>
          )}
          {showsEditor && (
            <section
              aria-label={t("dock>editor")}
              className={`min-h-0 min-w-0 border-line max-lg:border-t lg:border-l ${isMaximized ? "flex-9" : "flex-6 lg:flex-3"}`}
            >
              <Editor />
            </section>
          )}
        </div>
        <div className="pointer-events-none fixed inset-x-3 bottom-14 z-30 flex flex-col items-center">
          <OpeningProgress />
          <Refusal />
        </div>
        <Failure />
      </main>
      {exam.allowed.includes("rewind") && <Timeline />}
      <Dialogs />
      <Tips />
    </div>
  )
}

function NodeShells(): ReactNode {
  const t = useText()
  const hosts = useWorld((state) => state.hosts)
  const nodes = [...hosts.values()].filter((host) => host.console)
  return (
    <nav aria-label={t("exam>shell")} className="ml-auto flex items-center gap-1 overflow-x-auto whitespace-nowrap">
      <span className="mr-1 text-small text-muted max-sm:hidden">{t("exam>shell")}</span>
      {nodes.map(({ name }) => (
        <Button variant="secondary" key={name} onClick={() => openNodeShell(name)}>
          {name}
        </Button>
      ))}
    </nav>
  )
}
