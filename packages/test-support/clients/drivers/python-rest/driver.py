"""A driver for the Python client of the API /v2 (see driver-process.ts). Argument: the address of the API.

Responses are the client's own models, turned into JSON.
"""

import io
import json
import sys
import tempfile
from pathlib import Path

from camunda_orchestration_sdk import CamundaClient, models
from camunda_orchestration_sdk.errors import ApiError
from camunda_orchestration_sdk.types import File

client = CamundaClient(configuration={"CAMUNDA_REST_ADDRESS": sys.argv[1], "CAMUNDA_AUTH_STRATEGY": "NONE"})


def deploy(xml):
    with tempfile.TemporaryDirectory() as directory:
        path = Path(directory, "python.bpmn")
        path.write_text(xml, encoding="utf-8")
        client.deploy_resources_from_files([path])


def file_of(name, text):
    return File(payload=io.BytesIO(text.encode()), file_name=name, mime_type="text/plain")


def upload(name, text, metadata):
    data = models.CreateDocumentData(file=file_of(name, text), metadata=models.DocumentMetadata.from_dict(metadata))
    return client.create_document(data=data)


def upload_batch(files, metadata):
    data = models.CreateDocumentsData(
        files=[file_of(name, text) for name, text in files.items()],
        metadata_list=[models.DocumentMetadata.from_dict(each) for each in metadata],
    )
    return client.create_documents(data=data)


def download(documentId, storeId, contentHash):
    return client.get_document(documentId, store_id=storeId, content_hash=contentHash).payload.read().decode()


CALLS = {
    "deploy": deploy,
    "start": lambda **body: client.create_process_instance(data=models.ProcessCreationById.from_dict(body)),
    "searchUserTasks": lambda **body: client.search_user_tasks(data=models.UserTaskSearchQuery.from_dict(body)),
    "getUserTask": lambda key: client.get_user_task(key),
    "assign": lambda key, **body: client.assign_user_task(key, data=models.UserTaskAssignmentRequest.from_dict(body)),
    "unassign": lambda key: client.unassign_user_task(key),
    "update": lambda key, **body: client.update_user_task(key, data=models.UserTaskUpdateRequest.from_dict(body)),
    "complete": lambda key, **body: client.complete_user_task(
        key, data=models.UserTaskCompletionRequest.from_dict(body)
    ),
    "activateJobs": lambda **body: client.activate_jobs(data=models.JobActivationRequest.from_dict(body)),
    "completeJob": lambda key, **body: client.complete_job(key, data=models.JobCompletionRequest.from_dict(body)),
    "upload": upload,
    "uploadBatch": upload_batch,
    "download": download,
    "deleteDocument": lambda documentId: client.delete_document(documentId),
}

for line in sys.stdin.buffer:
    request = json.loads(line)
    try:
        outcome = {"response": {"result": CALLS[request["call"]](**request["request"])}}
    except ApiError as error:
        outcome = {"error": {"code": type(error).__name__, "message": error.content.decode()}}
    print(json.dumps({"id": request["id"], **outcome}, default=lambda model: model.to_dict()), flush=True)
