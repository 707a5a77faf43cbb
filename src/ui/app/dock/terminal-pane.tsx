import { lazyComponent } from "../../widgets/lazy.tsx"

export const Terminal = lazyComponent(async () => (await import("./terminal-view.tsx")).TerminalView, {
  placeholder: "terminal>loading",
  heavy: true,
})
