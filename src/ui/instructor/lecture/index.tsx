// Where lectures appear in the page. Everything else in this folder is loaded on demand.
import { Flag } from "lucide-react"
import type { ReactNode } from "react"
import { addMessages } from "../../../messages/format.ts"
import { useWorld } from "../../cluster/engine/world.ts"
import { lazyComponent } from "../../widgets/lazy.tsx"
import { useLecture } from "../../view-state/lecture.ts"
import { useText } from "../../widgets/text.ts"
import { BarMenu } from "../../widgets/bar-button.tsx"

async function withMessages<T>(part: Promise<T>): Promise<T> {
  const [loaded, { lecture }] = await Promise.all([part, import("../../../messages/lecture.ts")])
  addMessages("lecture", lecture)
  return loaded
}

const onDemand = { heavy: true }
const LectureMenu = lazyComponent(async () => (await withMessages(import("./lecture-menu.tsx"))).LectureMenu, onDemand)
export const LectureItems = lazyComponent(async () => (await withMessages(import("./lecture-menu.tsx"))).LectureItems, {
  ...onDemand,
  placeholder: "late>coming",
})
const MomentsDialog = lazyComponent(
  async () => (await withMessages(import("./moments-dialog.tsx"))).MomentsDialog,
  onDemand,
)
const AnimationDialog = lazyComponent(
  async () => (await withMessages(import("./animation-dialog.tsx"))).AnimationDialog,
  onDemand,
)
const Stage = lazyComponent(async () => (await withMessages(import("./stage.tsx"))).Stage, onDemand)

/** The timeline's menu, once the history has a lecture. */
export function LectureButton(): ReactNode {
  const t = useText()
  const ready = useWorld(({ booted, failed }) => booted !== undefined && !failed)
  const count = useWorld(({ moments }) => moments.length)
  if (count === 0) return null
  return (
    <div className="flex max-[760px]:hidden">
      <BarMenu menu={LectureMenu} disabled={!ready} data-testid="lecture-menu">
        <Flag size={14} aria-hidden="true" className="text-accent" />
        {t("lecture>title")}
        <span className="rounded-full bg-track px-1.5 text-tiny font-medium">{count}</span>
      </BarMenu>
    </div>
  )
}

export function LectureDialog(): ReactNode {
  const dialog = useLecture((state) => state.dialog)
  if (dialog === undefined) return null
  return dialog === "animation" ? <AnimationDialog /> : <MomentsDialog adds={dialog === "add"} />
}

export function LectureStage(): ReactNode {
  const task = useLecture((state) => state.task)
  return task ? <Stage task={task} /> : null
}
