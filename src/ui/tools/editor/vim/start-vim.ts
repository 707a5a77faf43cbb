import type * as monaco from "monaco-editor/editor"
import { initVimMode, VimMode } from "monaco-vim"
import { translateMessage } from "../../../../messages/format.ts"
import { draft } from "../draft.ts"
import { fileCommands, runFileCommand } from "./file-commands.ts"
import { defaultOptions, readVimrc, setOptions, type OptionsRead, type VimOptions } from "./options.ts"

type Editor = monaco.editor.IStandaloneCodeEditor
type Adapter = ReturnType<typeof initVimMode>

/** A parsed `:` command. Lines count from 0. */
interface ExCommand {
  readonly argString?: string
  readonly line?: number
  readonly lineEnd?: number
}

/** The part of monaco-vim's API that its type declarations leave out. */
interface VimApi {
  defineEx(name: string, abbreviation: string, run: (adapter: Adapter, command: ExCommand) => void): void
  map(keys: string, replacement: string, mode: "normal"): void
  handleKey(adapter: Adapter, key: string, origin: "mapping"): void
}

const vim = (VimMode as unknown as { readonly Vim: VimApi }).Vim

/** The options of each open text. They outlive the editor, which is recreated when its pane is reopened. */
const optionsByModel = new WeakMap<monaco.editor.ITextModel, VimOptions>()

/** Gives the editor Vim's keys for the waiting command's text. Returns the cleanup. */
export function startVim(editor: Editor, statusLine: HTMLElement, show: (message: string) => void): () => void {
  const { task } = draft.getState()
  const model = editor.getModel()
  if (!task || !model) return () => {}
  const apply = ({ options, ignored, shown }: OptionsRead): void => {
    optionsByModel.set(model, options)
    applyOptions(editor, options)
    show(
      ignored.length > 0
        ? translateMessage("terminal>task>ignored", { settings: ignored.join(", ") })
        : shown.join("  "),
    )
  }
  const current = (): VimOptions => optionsByModel.get(model) ?? defaultOptions(task.name)
  apply(readVimrc(current(), optionsByModel.has(model) ? "" : (task.editor.vimrc ?? "")))
  editor.updateOptions({
    autoClosingBrackets: "never",
    autoClosingQuotes: "never",
    autoSurround: "never",
    folding: false,
    placeholder: "",
    quickSuggestions: false,
    suggestOnTriggerCharacters: false,
  })

  // monaco-vim's commands are global, and only one Vim is open at a time.
  for (const [name, [abbreviation, run]] of Object.entries(fileCommands))
    vim.defineEx(name, abbreviation, (_, { argString = "", line }) => {
      show(runFileCommand(run, argString, line !== undefined) ?? "")
    })
  const set = (_: Adapter, { argString = "" }: ExCommand): void => apply(setOptions(current(), argString))
  vim.defineEx("set", "se", set)
  vim.defineEx("setlocal", "setl", set)
  vim.defineEx("delete", "d", (adapter, command) => {
    const first = command.line ?? (editor.getPosition()?.lineNumber ?? 1) - 1
    const last = command.lineEnd ?? first
    editor.setPosition({ lineNumber: Math.min(first, last) + 1, column: 1 })
    for (const key of `${Math.abs(last - first) + 1}dd`) vim.handleKey(adapter, key, "mapping")
  })

  const adapter = initVimMode(editor, statusLine)
  adapter.on("vim-keypress", () => show(""))
  // Without this, Monaco would undo several inserts as one.
  adapter.on("vim-mode-change", ({ mode }: { readonly mode: string }) => {
    if (mode === "normal") editor.pushUndoStop()
  })
  return () => adapter.dispose()
}

vim.map("ZZ", ":xit", "normal")
vim.map("ZQ", ":quit!", "normal")

function applyOptions(editor: Editor, { expandtab, tabstop, shiftwidth, number, autoindent, paste }: VimOptions): void {
  editor
    .getModel()
    ?.updateOptions({ insertSpaces: expandtab && !paste, tabSize: tabstop, indentSize: shiftwidth || tabstop })
  const indents = autoindent && !paste
  // Monaco's cursor notices a new `autoIndent` only when another of its options, such as `useTabStops`, changes too.
  editor.updateOptions({
    lineNumbers: number ? "on" : "off",
    autoIndent: indents ? "keep" : "none",
    useTabStops: indents,
  })
}
