// Completion and hover for the operator SDK. Monaco's TypeScript service would add several megabytes to every site.
import * as monaco from "monaco-editor/editor"
import { isOperatorFile } from "../../../../core/base/operator-file.ts"
import { clientMethods, topLevel, type SdkEntry } from "../../../../messages/operator-sdk.ts"

const afterClient = /\bclient\s*\.\s*$/

/** The SDK's names that fit after the text that precedes a word on its line. */
const entriesAfter = (before: string): readonly SdkEntry[] =>
  afterClient.test(before) ? clientMethods : /(?<!\.)\.\s*$/.test(before) ? [] : topLevel

const textBefore = (model: monaco.editor.ITextModel, lineNumber: number, column: number): string =>
  model.getLineContent(lineNumber).slice(0, column - 1)

/** A Node.js program loads modules. An operator cannot, and may not have its exports yet. */
const isProgram = (model: monaco.editor.ITextModel): boolean =>
  /\brequire\(|^import /m.test(model.getValue()) && !isOperatorFile(model.uri.path, model.getValue())

export function startOperatorSdk(): void {
  const { CompletionItemKind, CompletionItemInsertTextRule } = monaco.languages
  monaco.languages.registerCompletionItemProvider("javascript", {
    triggerCharacters: ["."],
    provideCompletionItems(model, position) {
      if (isProgram(model)) return { suggestions: [] }
      const { lineNumber } = position
      const { startColumn, endColumn } = model.getWordUntilPosition(position)
      const entries = entriesAfter(textBefore(model, lineNumber, startColumn))
      const suggestions = entries.map(({ name, signature, description, snippet }) => ({
        label: name,
        kind: entries === clientMethods ? CompletionItemKind.Method : CompletionItemKind.Function,
        detail: signature,
        documentation: description,
        insertText: snippet,
        insertTextRules: CompletionItemInsertTextRule.InsertAsSnippet,
        range: { startLineNumber: lineNumber, endLineNumber: lineNumber, startColumn, endColumn },
      }))
      return { suggestions }
    },
  })
  monaco.languages.registerHoverProvider("javascript", {
    provideHover(model, position) {
      const word = model.getWordAtPosition(position)
      const entries =
        word && !isProgram(model) ? entriesAfter(textBefore(model, position.lineNumber, word.startColumn)) : []
      const entry = entries.find(({ name }) => name === word?.word)
      return entry && { contents: [{ value: `\`${entry.signature}\`` }, { value: entry.description }] }
    },
  })
}
