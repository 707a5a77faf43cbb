import { lazyComponent } from "../../widgets/lazy.tsx"

/** The tab for lessons and scenarios, loaded on demand. */
export const LessonTab = lazyComponent(async () => (await import("./learning-pane.tsx")).LearningPane, {
  placeholder: "lesson>reading",
  heavy: true,
})
