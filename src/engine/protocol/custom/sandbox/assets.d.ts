declare module '*.js?raw' {
  const text: string;
  export default text;
}

declare module '@jitl/quickjs-wasmfile-release-sync/wasm?url&inline' {
  const dataUrl: string;
  export default dataUrl;
}
