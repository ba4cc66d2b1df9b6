// Responses of the providers' APIs, in the forms that their references document.

export const anthropicMessage = (reason: string, ...content: object[]) => ({
  id: 'msg_1',
  type: 'message',
  role: 'assistant',
  content,
  stop_reason: reason,
  stop_sequence: null,
  usage: { input_tokens: 3, output_tokens: 4 },
});

export const converse = (stopReason: string, ...content: object[]) => ({
  output: { message: { role: 'assistant', content } },
  stopReason,
  usage: { inputTokens: 3, outputTokens: 4, totalTokens: 7 },
  metrics: { latencyMs: 1 },
});

export const gemini = (finishReason: string, ...parts: object[]) => ({
  candidates: [{ content: { role: 'model', parts }, finishReason }],
  usageMetadata: { promptTokenCount: 3, candidatesTokenCount: 4, totalTokenCount: 7 },
});

export const openAiResponse = (...output: object[]) => ({
  id: 'resp_1',
  object: 'response',
  created_at: 1,
  status: 'completed',
  error: null,
  incomplete_details: null,
  model: 'large',
  output,
  usage: { input_tokens: 3, output_tokens: 4, total_tokens: 7 },
});

export const outputMessage = (part: object) => ({
  type: 'message',
  id: 'msg_1',
  status: 'completed',
  role: 'assistant',
  content: [part],
});

export const outputText = (text: string) => outputMessage({ type: 'output_text', text, annotations: [] });
