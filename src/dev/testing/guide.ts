/**
 * A fenced code block in Markdown. `name` comes from a first line such as `# web.yaml` or `// page.js`, and is ""
 * without one.
 */
export interface Example {
  readonly language: string
  readonly name: string
  readonly text: string
}

export const examplesIn = (markdown: string): readonly Example[] =>
  [...markdown.matchAll(/^(`{3,})(\w+)\n([^]*?)^\1$/gm)].map(([, , language = "", text = ""]) => ({
    language,
    name: /^(?:#|\/\/) ([\w.-]+\.\w+)\n/.exec(text)?.[1] ?? "",
    text,
  }))
