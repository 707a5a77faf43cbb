import { Circle, X } from "lucide-react"
import type { ReactNode } from "react"
import { baseName } from "../../../../core/base/base-name.ts"
import { useText } from "../../../widgets/text.ts"
import { showBuffer, useDraft } from "../draft.ts"
import { closeFile, showPrompt } from "./actions.ts"
import { displayPath } from "./paths.ts"
import { useWorld } from "../../../cluster/engine/world.ts"

/** The scratch tab and one tab per open file. Hidden while a command waits for the editor. */
export function FileTabs({ showsLoneTab }: { readonly showsLoneTab: boolean }): ReactNode {
  const t = useText()
  const tabs = useDraft((state) => state.tabs)
  const task = useDraft((state) => state.task)
  const files = useWorld(({ files }) => files)
  if (task || (tabs.length === 0 && !showsLoneTab)) return null
  return (
    <ul
      aria-label={t("files>tabs")}
      className="relative flex shrink-0 overflow-x-auto border-b border-line text-small [scrollbar-width:thin]"
      data-testid="file-tabs"
    >
      <Tab path={undefined} unsaved={false} />
      {tabs.map(({ path, text }) => (
        <Tab key={path} path={path} unsaved={text !== files.get(path)} />
      ))}
    </ul>
  )
}

/** `scrollIntoView` would also scroll the page around an embed. */
function scrollToTab(tab: HTMLElement | null): void {
  const row = tab?.parentElement
  if (tab && row) row.scrollLeft = tab.offsetLeft - (row.clientWidth - tab.offsetWidth) / 2
}

function Tab({ path, unsaved }: { readonly path: string | undefined; readonly unsaved: boolean }): ReactNode {
  const t = useText()
  const active = useDraft((state) => state.path === path)
  const name = path === undefined ? t("files>scratch") : displayPath(path)
  const ambiguous = useDraft(({ tabs }) =>
    tabs.some((tab) => tab.path !== path && baseName(tab.path) === baseName(name)),
  )
  return (
    <li
      ref={active ? scrollToTab : undefined}
      className={`flex h-7 shrink-0 border-r border-line *:-outline-offset-2 ${active ? "bg-canvas font-medium" : "text-muted"}`}
    >
      <button
        type="button"
        title={name}
        translate={path === undefined ? "yes" : "no"}
        aria-current={active}
        className="flex items-center gap-1.5 pl-2.5 last:pr-2.5 hover:text-text"
        onClick={() => showBuffer(path)}
      >
        {ambiguous ? name : baseName(name)}
        {unsaved && <Circle size={8} aria-label={t("files>unsaved")} className="fill-accent text-accent" />}
      </button>
      {path !== undefined && (
        <button
          type="button"
          aria-label={t("files>close", { name })}
          className="px-1.5 text-muted hover:text-text"
          onClick={() => (unsaved ? showPrompt({ type: "close", path }) : closeFile(path))}
        >
          <X size={13} aria-hidden="true" />
        </button>
      )}
    </li>
  )
}
