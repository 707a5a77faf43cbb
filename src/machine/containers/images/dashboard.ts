import { defineImage } from "./description.ts"
import type { Image } from "./image.ts"

/** Orrery's own dashboard. Its program is in kubernetes/addons/dashboard/. */
export const dashboardImage: Image = defineImage({
  repository: "orrery.dev/dashboard",
  tags: /^1$/,
  sizeBytes: 12_000_000,
  user: "1000",
  entrypoint: ["dashboard"],
  programs: {
    dashboard: (process) => ({ type: "run", program: "dashboard", config: process }),
  },
})
