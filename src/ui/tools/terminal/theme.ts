import type { ITheme } from "@xterm/xterm"

/** The terminal's theme, from the page's colours. ANSI colours map to hues that are readable on its background. */
export function terminalTheme(): ITheme {
  const probe = document.createElement("span")
  document.body.append(probe)
  const colour = (name: string): string => {
    probe.style.color = `var(--${name})`
    return getComputedStyle(probe).color
  }
  const theme: ITheme = {
    background: colour("surface"),
    foreground: colour("text"),
    cursor: colour("accent"),
    cursorAccent: colour("surface"),
    selectionBackground: colour("accent"),
    selectionForeground: colour("on-accent"),
    selectionInactiveBackground: colour("track"),
    black: colour("text"),
    brightBlack: colour("muted"),
    white: colour("muted"),
    brightWhite: colour("text"),
    red: colour("failed"),
    brightRed: colour("failed"),
    green: colour("ready"),
    brightGreen: colour("ready"),
    yellow: colour("not-ready"),
    brightYellow: colour("not-ready"),
    blue: colour("accent"),
    brightBlue: colour("accent"),
    magenta: colour("unknown"),
    brightMagenta: colour("unknown"),
    cyan: colour("starting"),
    brightCyan: colour("starting"),
    scrollbarSliderBackground: colour("line"),
    scrollbarSliderHoverBackground: colour("line-strong"),
    scrollbarSliderActiveBackground: colour("line-strong"),
  }
  probe.remove()
  return theme
}
