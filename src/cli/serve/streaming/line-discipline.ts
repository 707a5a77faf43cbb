const interrupt = "\x03"
const endOfFile = "\x04"
const killLine = "\x15"
const erase: readonly string[] = ["\x7f", "\b"]
const rubOut = "\b \b"
// eslint-disable-next-line no-control-regex -- escape sequences are what it matches
const escapeSequence = /\x1b(?:\[[0-9;]*[@-~]|O.)?/g

export interface TerminalEnds {
  echo(text: string): void
  /** A whole line, or Ctrl-C. */
  deliver(text: string): void
  end(): void
}

/** What the kernel does for a terminal in canonical mode. A client with a TTY sends single keys and expects their echo. */
export function lineDiscipline(ends: TerminalEnds): (keys: string) => void {
  let line: string[] = []
  const flush = (echo: string, text: string): void => {
    line = []
    ends.echo(echo)
    ends.deliver(text)
  }
  return (keys) => {
    for (const key of keys.replace(escapeSequence, "")) {
      if (key === "\r" || key === "\n") flush("\r\n", `${line.join("")}\n`)
      else if (key === interrupt) flush("^C\r\n", interrupt)
      else if (key === endOfFile && line.length === 0) ends.end()
      else if (key === killLine) ends.echo(rubOut.repeat(line.splice(0).length))
      else if (erase.includes(key)) ends.echo(rubOut.repeat(line.splice(-1).length))
      else if (key >= " " || key === "\t") {
        line.push(key)
        ends.echo(key)
      }
    }
  }
}
